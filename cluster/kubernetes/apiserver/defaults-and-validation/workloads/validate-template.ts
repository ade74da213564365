import {
  deepEqual,
  type FieldError,
  type LabelSelector,
  matchesLabelSelector,
  type PodTemplateSpec,
} from 'course/kit';
import {
  forbiddenValue,
  immutableFieldMessage,
  invalidValue,
  requiredValue,
  validateEnum,
} from '#apimachinery';
import { errorIf } from '../fields/rule-lists.ts';
import { checkSelector, isEmptySelector } from '../fields/selectors.ts';
import { checkTemplate } from '../pods/pod-templates.ts';
import { quoteLabels, quoteSelector } from './quoted-labels.ts';

/** The part of a workload's spec that says which Pods are its own, and what new ones are like. */
export interface PodOwnerSpec {
  readonly selector?: LabelSelector;
  readonly template?: PodTemplateSpec;
}

/** What is wrong with the selector and the template of a Deployment or a ReplicaSet. Upstream: upstream ValidateReplicaSetSpec. */
export function checkReplicated(spec: PodOwnerSpec): FieldError[] {
  const { selector, template = {} } = spec;
  const wrong = checkOwnSelector(selector, 'deployment');
  if (!isReadable(selector))
    return [
      ...wrong,
      invalidValue('spec.selector', quoteSelector(selector), 'invalid label selector'),
    ];
  return [
    ...wrong,
    ...checkSelected(spec),
    ...checkTemplate(template),
    ...checkEndless(template, 'ReplicaSet'),
  ];
}

/** A workload has a selector, and not one for all Pods. `kind` is what the real texts call it. */
export function checkOwnSelector(selector: LabelSelector | undefined, kind: string): FieldError[] {
  if (!selector) return [requiredValue('spec.selector')];
  if (isEmptySelector(selector))
    return [
      invalidValue(
        'spec.selector',
        quoteSelector(selector),
        `empty selector is invalid for ${kind}`,
      ),
    ];
  return checkSelector('spec.selector', selector);
}

/** True if a selector can be used. One that is missing can: it selects nothing. */
export function isReadable(selector: LabelSelector | undefined): boolean {
  return checkSelector('', selector).length === 0;
}

/** A workload must find the Pods that it makes. */
export function checkSelected({ selector, template }: PodOwnerSpec): FieldError[] {
  const { labels } = template?.metadata ?? {};
  if (selector && (!isReadable(selector) || matchesLabelSelector(selector, labels ?? {})))
    return [];
  const why = '`selector` does not match template `labels`';
  return [invalidValue('spec.template.metadata.labels', quoteLabels(labels), why)];
}

/** What is wrong with the template of Pods that run for ever. */
export function checkEndless({ spec }: PodTemplateSpec, kind: string): FieldError[] {
  return [
    ...validateEnum('spec.template.spec.restartPolicy', spec?.restartPolicy, ['Always']),
    ...errorIf(
      spec?.activeDeadlineSeconds !== undefined,
      forbiddenValue(
        'spec.template.spec.activeDeadlineSeconds',
        `activeDeadlineSeconds in ${kind} is not Supported`,
      ),
    ),
  ];
}

/** A workload that changed its selector would lose its Pods. */
export function checkSameSelector(
  { selector }: PodOwnerSpec,
  old: { readonly spec?: PodOwnerSpec } | undefined,
): FieldError[] {
  if (!old?.spec || deepEqual(selector, old.spec.selector)) return [];
  return [invalidValue('spec.selector', quoteSelector(selector), immutableFieldMessage)];
}
