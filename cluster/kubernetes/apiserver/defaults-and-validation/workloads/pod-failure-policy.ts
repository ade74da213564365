import type { FieldError, JobSpec } from 'course/kit';
import { invalidValue, requiredValue, validateEnum, validateString } from '#apimachinery';
import { qualifiedName } from '../fields/text-formats.ts';
import { duplicateIf, errorIf, invalidIf } from '../fields/validators.ts';

type Rule = NonNullable<JobSpec['podFailurePolicy']>['rules'][number];

const actions = ['Count', 'FailIndex', 'FailJob', 'Ignore'];

/** Defaults the status of each condition pattern to `True`. Spread the result into a Job's spec. */
export function defaultPodFailurePolicy({
  podFailurePolicy,
}: Partial<JobSpec> = {}): Partial<JobSpec> {
  if (!podFailurePolicy?.rules) return {};
  const rules = podFailurePolicy.rules.map((rule) => {
    const patterns = rule.onPodConditions?.map((pattern) => ({
      ...pattern,
      status: pattern.status || 'True',
    }));
    return patterns ? { ...rule, onPodConditions: patterns } : rule;
  });
  return { podFailurePolicy: { rules } };
}

/**
 * Validates the rules that decide what happens when one of a Job's Pods fails. Upstream:
 * validatePodFailurePolicy.
 */
export function validatePodFailurePolicy(field: string, spec: JobSpec): FieldError[] {
  return (spec.podFailurePolicy?.rules ?? []).flatMap((rule, i) =>
    validateRule(`${field}.rules[${i}]`, rule, spec),
  );
}

function validateRule(field: string, rule: Rule, spec: JobSpec): FieldError[] {
  const { action, onExitCodes, onPodConditions = [] } = rule;
  const ruleError = (detail: string) => invalidValue(field, undefined, `specifying ${detail}`);
  const hasConditions = onPodConditions.length > 0;
  return [
    ...invalidIf(
      action === 'FailIndex' && spec.backoffLimitPerIndex === undefined,
      `${field}.action`,
      action,
      'requires the backoffLimitPerIndex to be set',
    ),
    ...validateRequiredEnum(`${field}.action`, action, actions),
    ...(onExitCodes ? validateExitCodes(`${field}.onExitCodes`, onExitCodes, spec) : []),
    ...onPodConditions.flatMap(({ type = '', status }, i) => [
      ...validateString(`${field}.onPodConditions[${i}].type`, type, qualifiedName),
      ...validateRequiredEnum(`${field}.onPodConditions[${i}].status`, status, [
        'False',
        'True',
        'Unknown',
      ]),
    ]),
    ...errorIf(
      onExitCodes && hasConditions,
      ruleError('both OnExitCodes and OnPodConditions is not supported'),
    ),
    ...errorIf(
      !onExitCodes && !hasConditions,
      ruleError('one of OnExitCodes and OnPodConditions is required'),
    ),
  ];
}

function validateExitCodes(
  field: string,
  { operator, containerName, values: rawValues }: NonNullable<Rule['onExitCodes']>,
  { template }: JobSpec,
): FieldError[] {
  const { containers = [], initContainers = [] } = template.spec ?? {};
  const containerExists = [...containers, ...initContainers].some(
    ({ name }) => name === containerName,
  );
  const unknownContainerDetail =
    'must be one of the container or initContainer names in the pod template';
  const valuesField = `${field}.values`;
  const values = rawValues ?? [];
  return [
    ...validateRequiredEnum(`${field}.operator`, operator, ['In', 'NotIn']),
    ...invalidIf(
      containerName !== undefined && !containerExists,
      `${field}.containerName`,
      containerName,
      unknownContainerDetail,
    ),
    ...invalidIf(
      values.length === 0,
      valuesField,
      rawValues ?? null,
      'at least one value is required',
    ),
    ...values.flatMap((code, i) => [
      ...invalidIf(
        operator === 'In' && code === 0,
        `${valuesField}[${i}]`,
        code,
        'must not be 0 for the In operator',
      ),
      ...duplicateIf(values.indexOf(code) < i, `${valuesField}[${i}]`, code),
    ]),
    ...invalidIf(
      values.some((code, i) => code < (values[i - 1] ?? code)),
      valuesField,
      values,
      'must be ordered',
    ),
  ];
}

function validateRequiredEnum(
  field: string,
  value: string | undefined,
  allowed: readonly string[],
): FieldError[] {
  if (value) return validateEnum(field, value, allowed);
  return [requiredValue(field, `valid values: [${allowed.map((each) => `"${each}"`).join(' ')}]`)];
}
