import {
  type FieldError,
  type LabelSelector,
  matchesLabelSelector,
  type PodTemplateSpec,
} from 'course/kit';
import { checkChoice, forbiddenValue, invalidValue, requiredValue } from '#apimachinery';
import { checkAnnotations, checkLabels } from '../fields/metadata.ts';
import { checkSelector, isEmptySelector } from '../fields/selectors.ts';
import { checkPodSpec } from '../pods/validate-pod-spec.ts';

/** The part of a workload's spec that says which Pods are its own, and what new ones are like. */
export interface PodOwnerSpec {
  readonly selector?: LabelSelector;
  readonly template?: PodTemplateSpec;
}

/**
 * What is wrong with the selector and the template of a workload whose Pods run for ever. `kind` is what the real texts call it.
 * Settled by kubernetes pkg/apis/apps/validation/validation.go, ValidatePodTemplateSpecForReplicaSet.
 */
export function checkPodOwner(
  { selector, template = {} }: PodOwnerSpec,
  kind: 'deployment' | 'daemonset' | 'statefulset',
): FieldError[] {
  const wrong = selector ? checkOwnSelector(selector, kind) : [requiredValue('spec.selector')];
  const { labels = {} } = template.metadata ?? {};
  const mismatch = '`selector` does not match template `labels`';
  // One that is missing selects nothing, and people are told both.
  const isOwn = selector
    ? wrong.length > 0 || matchesLabelSelector(selector, labels)
    : !template.metadata?.labels;
  const { restartPolicy, activeDeadlineSeconds } = template.spec ?? {};
  return [
    ...wrong,
    ...(isOwn ? [] : [invalidValue('spec.template.metadata.labels', labels, mismatch)]),
    ...checkTemplate(template, { moreVolumes: kind === 'statefulset' }),
    ...(restartPolicy === 'Never' || restartPolicy === 'OnFailure'
      ? checkChoice('spec.template.spec.restartPolicy', restartPolicy, ['Always'])
      : []),
    ...(activeDeadlineSeconds === undefined
      ? []
      : [
          forbiddenValue(
            'spec.template.spec.activeDeadlineSeconds',
            'activeDeadlineSeconds in ReplicaSet is not Supported',
          ),
        ]),
  ];
}

/** What is wrong with a template, whoever makes Pods of it. */
export function checkTemplate(
  { metadata = {}, spec = { containers: [] } }: PodTemplateSpec,
  more?: Parameters<typeof checkPodSpec>[2],
  field = 'spec.template',
): FieldError[] {
  return [
    ...checkLabels(`${field}.labels`, metadata.labels),
    ...checkAnnotations(`${field}.annotations`, metadata.annotations),
    ...checkPodSpec(`${field}.spec`, spec, more),
  ];
}

function checkOwnSelector(selector: LabelSelector, kind: string): FieldError[] {
  if (isEmptySelector(selector))
    return [invalidValue('spec.selector', selector, `empty selector is invalid for ${kind}`)];
  return checkSelector('spec.selector', selector);
}
