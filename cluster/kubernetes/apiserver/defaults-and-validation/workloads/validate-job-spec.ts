import type { FieldError, JobSpec } from 'course/kit';
import { invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { checkCounts } from '../fields/counts.ts';
import { errorIf } from '../fields/rule-lists.ts';
import { dnsSubdomain } from '../fields/text-formats.ts';
import { checkTemplate } from '../pods/pod-templates.ts';
import { validatePodFailurePolicy } from './pod-failure-policy.ts';

const counts = [
  ...(['parallelism', 'completions', 'activeDeadlineSeconds', 'backoffLimit'] as const),
  ...(['ttlSecondsAfterFinished', 'backoffLimitPerIndex', 'maxFailedIndexes'] as const),
];

const mostIndexes = 100_000;

/** What is wrong with what a Job shall do, in a Job or in a CronJob. Upstream: kubernetes pkg/apis/batch/validation/validation.go. */
export function checkJobSpec(field: string, spec: JobSpec): FieldError[] {
  const { completionMode, podFailurePolicy, podReplacementPolicy } = spec;
  const replacements = podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'];
  return [
    ...checkCounts(field, spec, counts),
    ...errorIf(
      spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined,
      requiredValue(`${field}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'),
    ),
    ...checkManager(`${field}.managedBy`, spec.managedBy),
    ...validateEnum(`${field}.completionMode`, completionMode, ['NonIndexed', 'Indexed']),
    ...(completionMode === 'Indexed' ? checkIndexed(field, spec) : checkNotIndexed(field, spec)),
    ...validatePodFailurePolicy(`${field}.podFailurePolicy`, spec),
    ...validateEnum(`${field}.podReplacementPolicy`, podReplacementPolicy, replacements),
    ...checkTemplate(spec.template, {}, `${field}.template`),
    ...checkRestarts(`${field}.template.spec.restartPolicy`, spec),
  ];
}

function checkManager(field: string, manager: string | undefined): FieldError[] {
  if (manager === undefined) return [];
  if (manager === '') return [requiredValue(field)];
  const [, domain] = /^([^/]+)\/./.exec(manager) ?? [];
  const problems = domain
    ? dnsSubdomain(domain)
    : ['must be a domain-prefixed path (such as "acme.io/foo")'];
  return problems.map((why) => invalidValue(field, domain ?? manager, why));
}

function checkIndexed(field: string, spec: JobSpec): FieldError[] {
  const { completions, parallelism = 0, maxFailedIndexes: failed } = spec;
  const when = 'when completion mode is Indexed';
  const atMost = 'must be less than or equal to';
  return [
    ...errorIf(completions === undefined, requiredValue(`${field}.completions`, when)),
    ...errorIf(
      parallelism > mostIndexes,
      invalidValue(`${field}.parallelism`, parallelism, `${atMost} ${mostIndexes} ${when}`),
    ),
    ...errorIf(
      failed !== undefined && failed > (completions ?? failed),
      invalidValue(`${field}.maxFailedIndexes`, failed, `${atMost} completions`),
    ),
  ];
}

function checkNotIndexed(field: string, spec: JobSpec): FieldError[] {
  return (['backoffLimitPerIndex', 'maxFailedIndexes', 'successPolicy'] as const)
    .filter((name) => spec[name] !== undefined)
    .map((name) =>
      invalidValue(`${field}.${name}`, spec[name], 'requires indexed completion mode'),
    );
}

function checkRestarts(field: string, { template, podFailurePolicy }: JobSpec): FieldError[] {
  const policy = template.spec?.restartPolicy || 'Always';
  if (policy === 'Always') return [requiredValue(field, 'valid values: "OnFailure", "Never"')];
  if (policy === 'OnFailure' && podFailurePolicy)
    return [
      invalidValue(field, policy, 'only "Never" is supported when podFailurePolicy is specified'),
    ];
  return validateEnum(field, policy, ['OnFailure', 'Never']);
}
