// Validation of the Job fields that list completion indexes, such as `0,2-4`.
// Upstream: kubernetes pkg/apis/batch/validation/validation.go, validateSuccessPolicy and
// validateIndexesFormat.
import type { FieldError, Job, JobSpec, SuccessPolicyRule } from 'course/kit';
import { invalidValue, requiredValue, validateNonNegative } from '#apimachinery';
import { asGoValue } from '../fields/go-struct.ts';
import {
  errorIf,
  invalidIf,
  requiredIf,
  validateEach,
  validateMaxItems,
  validateMaxLength,
} from '../fields/validators.ts';

interface ParsedIndexes {
  /** Empty if there are errors. */
  readonly intervals: readonly { first: number; last: number }[];
  readonly errors: readonly FieldError[];
}

const maxRules = 20;
const maxIndexesLength = 64 * 1024;

/** Validates a Job's `successPolicy`, if it has one. */
export function validateSuccessPolicy(field: string, spec: JobSpec): FieldError[] {
  const { successPolicy, completionMode, completions = Infinity } = spec;
  if (!successPolicy) return [];
  if (completionMode !== 'Indexed')
    return [
      invalidValue(
        field,
        asGoValue(successPolicy, 'batch/v1.SuccessPolicy'),
        'requires indexed completion mode',
      ),
    ];
  const { rules = [] } = successPolicy;
  const detail = 'at least one rules must be specified when the successPolicy is specified';
  return [
    ...requiredIf(rules.length === 0, `${field}.rules`, detail),
    ...validateMaxItems(`${field}.rules`, rules.length, maxRules),
    ...validateEach(`${field}.rules`, rules, (path, rule) => validateRule(path, rule, completions)),
  ];
}

function validateRule(path: string, rule: SuccessPolicyRule, completions: number): FieldError[] {
  const { succeededIndexes: indexes, succeededCount: count } = rule;
  if (indexes === undefined && count === undefined)
    return [
      requiredValue(path, 'at least one of succeededCount or succeededIndexes must be specified'),
    ];
  const { intervals, errors } = parseIndexes(`${path}.succeededIndexes`, indexes, completions);
  const total = intervals.reduce((sum, { first, last }) => sum + last - first + 1, 0);
  const atMost = (max: number, noun: string) =>
    invalidIf(
      count !== undefined && count > max,
      `${path}.succeededCount`,
      count,
      `must be less than or equal to ${max} (the number of ${noun})`,
    );
  return [
    ...validateMaxLength(`${path}.succeededIndexes`, indexes?.length ?? 0, maxIndexesLength),
    ...errors,
    ...validateNonNegative(`${path}.succeededCount`, count),
    ...atMost(completions, 'specified completions'),
    ...(indexes === undefined
      ? []
      : atMost(total, 'indexes in the specified succeededIndexes field')),
  ];
}

/** Validates `status.completedIndexes` and `status.failedIndexes`. */
export function validateStatusIndexes({ spec, status = {} }: Job): FieldError[] {
  const { completions = Infinity, backoffLimitPerIndex } = spec ?? {};
  const completed = parseIndexes('status.completedIndexes', status.completedIndexes, completions);
  const failed = parseIndexes('status.failedIndexes', status.failedIndexes, completions);
  const overlap = [...completed.intervals, ...failed.intervals]
    .sort((a, b) => a.first - b.first)
    .find(({ first }, i, all) => i > 0 && first <= all[i - 1]!.last);
  const invalid = (detail: string) =>
    invalidValue('status.failedIndexes', status.failedIndexes, detail);
  return [
    ...errorIf(
      status.failedIndexes !== undefined && backoffLimitPerIndex === undefined,
      invalid('cannot set non-null failedIndexes when backoffLimitPerIndex is null'),
    ),
    ...completed.errors,
    ...failed.errors,
    ...errorIf(
      overlap,
      invalid(`failedIndexes and completedIndexes overlap at index: ${overlap?.first}`),
    ),
  ];
}

function parseIndexes(field: string, text: string | undefined, completions: number): ParsedIndexes {
  const fragments = text ? text.split(',').map((fragment) => fragment.split('-')) : [];
  const problem = findProblem(fragments, completions);
  if (problem) {
    const detail = `error parsing ${field.split('.').at(-1)}: ${problem}`;
    return { intervals: [], errors: [invalidValue(field, text, detail)] };
  }
  const intervals = fragments.map(([first, last = first]) => ({
    first: Number(first),
    last: Number(last),
  }));
  return { intervals, errors: [] };
}

function findProblem(fragments: readonly string[][], completions: number): string | undefined {
  let previous = -1;
  for (const bounds of fragments) {
    if (bounds.length > 2)
      return `the fragment "${bounds.join('-')}" violates the requirement that an index interval can have at most two parts separated by '-'`;
    for (const bound of bounds) {
      const index = Number(bound);
      if (!/^\+?\d+$/.test(bound)) return `cannot convert string to integer for index: "${bound}"`;
      if (index >= completions) return `too large index: "${bound}"`;
      if (index <= previous)
        return `non-increasing order, previous: ${previous}, current: ${index}`;
      previous = index;
    }
  }
  return undefined;
}
