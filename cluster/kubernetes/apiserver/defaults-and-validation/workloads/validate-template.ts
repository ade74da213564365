import {
  deepEqual,
  type FieldError,
  type LabelSelector,
  matchesLabelSelector,
  type PodTemplateSpec,
} from 'course/kit';
import { immutableFieldMessage, invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { isEmptySelector, validateLabelSelector } from '../fields/selectors.ts';
import { forbiddenIf } from '../fields/validators.ts';
import { validatePodTemplateSpec } from '../pods/pod-templates.ts';
import { quoteLabels, quoteSelector } from './quoted-labels.ts';

/** The fields of a workload's spec that select its Pods and describe new ones. */
export interface PodOwnerSpec {
  readonly selector?: LabelSelector;
  readonly template?: PodTemplateSpec;
}

/**
 * Validates the selector and template of a Deployment or ReplicaSet. Upstream:
 * ValidateReplicaSetSpec.
 */
export function validateReplicatedSpec(spec: PodOwnerSpec): FieldError[] {
  const { selector, template = {} } = spec;
  const selectorErrors = validateWorkloadSelector(selector, 'deployment');
  if (!isValidSelector(selector))
    return [
      ...selectorErrors,
      invalidValue('spec.selector', quoteSelector(selector), 'invalid label selector'),
    ];
  return [
    ...selectorErrors,
    ...validateSelectorMatchesTemplate(spec),
    ...validatePodTemplateSpec(template),
    ...validateLongRunningTemplate(template, 'ReplicaSet'),
  ];
}

/**
 * Validates that a workload has a well-formed selector that doesn't match every Pod. `kind` is
 * spelled as in upstream's error message.
 */
export function validateWorkloadSelector(
  selector: LabelSelector | undefined,
  kind: string,
): FieldError[] {
  if (!selector) return [requiredValue('spec.selector')];
  if (isEmptySelector(selector))
    return [
      invalidValue(
        'spec.selector',
        quoteSelector(selector),
        `empty selector is invalid for ${kind}`,
      ),
    ];
  return validateLabelSelector('spec.selector', selector);
}

/** Returns true if a selector is well formed. A missing one is valid and selects nothing. */
export function isValidSelector(selector: LabelSelector | undefined): boolean {
  return validateLabelSelector('', selector).length === 0;
}

/** Validates that a workload's selector matches the labels of its Pod template. */
export function validateSelectorMatchesTemplate({
  selector,
  template,
}: PodOwnerSpec): FieldError[] {
  const { labels } = template?.metadata ?? {};
  if (selector && (!isValidSelector(selector) || matchesLabelSelector(selector, labels ?? {})))
    return [];
  const detail = '`selector` does not match template `labels`';
  return [invalidValue('spec.template.metadata.labels', quoteLabels(labels), detail)];
}

/**
 * Validates the template of Pods that run indefinitely: they must always restart and can't have a
 * deadline.
 */
export function validateLongRunningTemplate({ spec }: PodTemplateSpec, kind: string): FieldError[] {
  return [
    ...validateEnum('spec.template.spec.restartPolicy', spec?.restartPolicy, ['Always']),
    ...forbiddenIf(
      spec?.activeDeadlineSeconds !== undefined,
      'spec.template.spec.activeDeadlineSeconds',
      `activeDeadlineSeconds in ${kind} is not Supported`,
    ),
  ];
}

/** Rejects a change to the selector, which would orphan the workload's Pods. */
export function validateSelectorUnchanged(
  { selector }: PodOwnerSpec,
  old: { readonly spec?: PodOwnerSpec } | undefined,
): FieldError[] {
  if (!old?.spec || deepEqual(selector, old.spec.selector)) return [];
  return [invalidValue('spec.selector', quoteSelector(selector), immutableFieldMessage)];
}
