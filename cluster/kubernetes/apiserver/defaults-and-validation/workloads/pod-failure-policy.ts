import type { FieldError, JobSpec } from 'course/kit';
import {
  duplicateValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import { errorIf } from '../fields/rule-lists.ts';
import { qualifiedName } from '../fields/text-formats.ts';

type Rule = NonNullable<JobSpec['podFailurePolicy']>['rules'][number];

const actions = ['Count', 'FailIndex', 'FailJob', 'Ignore'];

/** A condition in a rule is meant to be true unless it says otherwise. To be spread into the spec of a Job. */
export function fillFailurePolicy({ podFailurePolicy }: Partial<JobSpec> = {}): Partial<JobSpec> {
  if (!podFailurePolicy?.rules) return {};
  const rules = podFailurePolicy.rules.map((rule) => {
    const patterns = rule.onPodConditions?.map((each) => ({
      ...each,
      status: each.status || 'True',
    }));
    return patterns ? { ...rule, onPodConditions: patterns } : rule;
  });
  return { podFailurePolicy: { rules } };
}

/** What is wrong with the rules that say what follows when a Pod of a Job fails. Upstream: upstream validatePodFailurePolicy. */
export function checkFailurePolicy(field: string, spec: JobSpec): FieldError[] {
  return (spec.podFailurePolicy?.rules ?? []).flatMap((rule, i) =>
    checkRule(`${field}.rules[${i}]`, rule, spec),
  );
}

function checkRule(field: string, rule: Rule, spec: JobSpec): FieldError[] {
  const { action, onExitCodes, onPodConditions = [] } = rule;
  const refuse = (why: string) => invalidValue(field, undefined, `specifying ${why}`);
  const hasConditions = onPodConditions.length > 0;
  return [
    ...errorIf(
      action === 'FailIndex' && spec.backoffLimitPerIndex === undefined,
      invalidValue(`${field}.action`, action, 'requires the backoffLimitPerIndex to be set'),
    ),
    ...checkWord(`${field}.action`, action, actions),
    ...(onExitCodes ? checkExitCodes(`${field}.onExitCodes`, onExitCodes, spec) : []),
    ...onPodConditions.flatMap(({ type = '', status }, i) => [
      ...validateString(`${field}.onPodConditions[${i}].type`, type, qualifiedName),
      ...checkWord(`${field}.onPodConditions[${i}].status`, status, ['False', 'True', 'Unknown']),
    ]),
    ...errorIf(
      onExitCodes && hasConditions,
      refuse('both OnExitCodes and OnPodConditions is not supported'),
    ),
    ...errorIf(
      !onExitCodes && !hasConditions,
      refuse('one of OnExitCodes and OnPodConditions is required'),
    ),
  ];
}

function checkExitCodes(
  field: string,
  { operator, containerName, values: given }: NonNullable<Rule['onExitCodes']>,
  { template }: JobSpec,
): FieldError[] {
  const { containers = [], initContainers = [] } = template.spec ?? {};
  const isKnown = [...containers, ...initContainers].some(({ name }) => name === containerName);
  const unknown = 'must be one of the container or initContainer names in the pod template';
  const [at, values] = [`${field}.values`, given ?? []];
  return [
    ...checkWord(`${field}.operator`, operator, ['In', 'NotIn']),
    ...errorIf(
      containerName !== undefined && !isKnown,
      invalidValue(`${field}.containerName`, containerName, unknown),
    ),
    ...errorIf(
      values.length === 0,
      invalidValue(at, given ?? null, 'at least one value is required'),
    ),
    ...values.flatMap((code, i) => [
      ...errorIf(
        operator === 'In' && code === 0,
        invalidValue(`${at}[${i}]`, code, 'must not be 0 for the In operator'),
      ),
      ...errorIf(values.indexOf(code) < i, duplicateValue(`${at}[${i}]`, code)),
    ]),
    ...errorIf(
      values.some((code, i) => code < (values[i - 1] ?? code)),
      invalidValue(at, values, 'must be ordered'),
    ),
  ];
}

function checkWord(
  field: string,
  word: string | undefined,
  words: readonly string[],
): FieldError[] {
  if (word) return validateEnum(field, word, words);
  return [requiredValue(field, `valid values: [${words.map((each) => `"${each}"`).join(' ')}]`)];
}
