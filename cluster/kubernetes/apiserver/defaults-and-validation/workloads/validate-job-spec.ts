import type { FieldError, JobSpec } from 'course/kit';
import { invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { validateNonNegativeFields } from '../fields/counts.ts';
import { dnsSubdomain } from '../fields/text-formats.ts';
import { invalidIf, requiredIf } from '../fields/validators.ts';
import { validatePodTemplateSpec } from '../pods/pod-templates.ts';
import { validateSuccessPolicy } from './job-indexes.ts';
import { validatePodFailurePolicy } from './pod-failure-policy.ts';

const countFields = [
  ...(['parallelism', 'completions', 'activeDeadlineSeconds', 'backoffLimit'] as const),
  ...(['ttlSecondsAfterFinished', 'backoffLimitPerIndex', 'maxFailedIndexes'] as const),
];

const maxIndexedParallelism = 100_000;

// These limits keep the lists of indexes in a Job's status small enough to store.
const maxTrackedIndexes = 100_000;
const maxTrackedIndexesOfLargeJob = 10_000;

/**
 * Validates the spec of a Job or of a CronJob's template. Upstream: kubernetes
 * pkg/apis/batch/validation/validation.go.
 */
export function validateJobSpec(field: string, spec: JobSpec): FieldError[] {
  const { completionMode = 'NonIndexed', podFailurePolicy, podReplacementPolicy } = spec;
  const replacementPolicies = podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'];
  return [
    ...validateNonNegativeFields(field, spec, countFields),
    ...requiredIf(
      spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined,
      `${field}.backoffLimitPerIndex`,
      'when maxFailedIndexes is specified',
    ),
    ...validateManagedBy(`${field}.managedBy`, spec.managedBy),
    ...validateEnum(`${field}.completionMode`, completionMode, ['NonIndexed', 'Indexed']),
    ...(completionMode === 'Indexed' ? validateIndexedJob(field, spec) : []),
    ...(completionMode === 'NonIndexed' ? validateNonIndexedJob(field, spec) : []),
    ...validatePodFailurePolicy(`${field}.podFailurePolicy`, spec),
    ...validateSuccessPolicy(`${field}.successPolicy`, spec),
    ...validateEnum(`${field}.podReplacementPolicy`, podReplacementPolicy, replacementPolicies),
    ...validatePodTemplateSpec(spec.template, {}, `${field}.template`),
    ...validateRestartPolicy(`${field}.template.spec.restartPolicy`, spec),
  ];
}

function validateManagedBy(field: string, manager: string | undefined): FieldError[] {
  if (manager === undefined) return [];
  if (manager === '') return [requiredValue(field)];
  const [, domain] = /^([^/]+)\/./.exec(manager) ?? [];
  const problems = domain
    ? dnsSubdomain(domain)
    : ['must be a domain-prefixed path (such as "acme.io/foo")'];
  return problems.map((detail) => invalidValue(field, domain ?? manager, detail));
}

function validateIndexedJob(field: string, spec: JobSpec): FieldError[] {
  const { completions, parallelism = 0, maxFailedIndexes: maxFailed } = spec;
  const when = 'when completion mode is Indexed';
  const atMost = 'must be less than or equal to';
  return [
    ...requiredIf(completions === undefined, `${field}.completions`, when),
    ...invalidIf(
      parallelism > maxIndexedParallelism,
      `${field}.parallelism`,
      parallelism,
      `${atMost} ${maxIndexedParallelism} ${when}`,
    ),
    ...invalidIf(
      maxFailed !== undefined && maxFailed > (completions ?? maxFailed),
      `${field}.maxFailedIndexes`,
      maxFailed,
      `${atMost} completions`,
    ),
    ...invalidIf(
      (maxFailed ?? 0) > maxTrackedIndexes,
      `${field}.maxFailedIndexes`,
      maxFailed,
      `${atMost} ${maxTrackedIndexes}`,
    ),
    ...validateLargeJob(field, spec),
  ];
}

function validateLargeJob(field: string, spec: JobSpec): FieldError[] {
  const { completions = 0, backoffLimitPerIndex, maxFailedIndexes } = spec;
  if (backoffLimitPerIndex === undefined || completions <= maxTrackedIndexes) return [];
  const detail = `must be less than or equal to ${maxTrackedIndexesOfLargeJob} when completions are above ${maxTrackedIndexes} and used with backoff limit per index`;
  return [
    ...requiredIf(
      maxFailedIndexes === undefined,
      `${field}.maxFailedIndexes`,
      `must be specified when completions is above ${maxTrackedIndexes}`,
    ),
    ...(['parallelism', 'maxFailedIndexes'] as const)
      .filter((name) => (spec[name] ?? 0) > maxTrackedIndexesOfLargeJob)
      .map((name) => invalidValue(`${field}.${name}`, spec[name], detail)),
  ];
}

function validateNonIndexedJob(field: string, spec: JobSpec): FieldError[] {
  return (['backoffLimitPerIndex', 'maxFailedIndexes'] as const)
    .filter((name) => spec[name] !== undefined)
    .map((name) =>
      invalidValue(`${field}.${name}`, spec[name], 'requires indexed completion mode'),
    );
}

function validateRestartPolicy(
  field: string,
  { template, podFailurePolicy }: JobSpec,
): FieldError[] {
  const policy = template.spec?.restartPolicy || 'Always';
  if (policy === 'Always') return [requiredValue(field, 'valid values: "OnFailure", "Never"')];
  if (policy === 'OnFailure' && podFailurePolicy)
    return [
      invalidValue(field, policy, 'only "Never" is supported when podFailurePolicy is specified'),
    ];
  return validateEnum(field, policy, ['OnFailure', 'Never']);
}
