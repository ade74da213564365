import type { FieldError } from '../field-error.ts';
import type { LabelSelector, LabelSelectorRequirement } from '../kubernetes.ts';
import {
  InvalidSelectorError,
  labelKeyProblem,
  labelValueProblem,
  type SelectorOperator,
  type SelectorRequirement,
} from '../labels.ts';

const maxInt64 = 2n ** 63n - 1n;

/**
 * Parses a string of digits as an exact integer, up to 2^63 - 1. For anything else, including undefined, returns NaN, which
 * is neither greater nor less than any number. (Upstream also accepts a sign, but a label value can't start with one.)
 */
export function integerOf(text: string | undefined): bigint | number {
  if (text === undefined || !/^\d+$/.test(text)) return Number.NaN;
  const value = BigInt(text);
  return value <= maxInt64 ? value : Number.NaN;
}

/** A problem with one part of a requirement. `detail` is worded to follow the part's name. */
export interface RequirementProblem {
  readonly part: 'key' | 'values';
  readonly detail: string;
}

/** Returns the problem with an invalid requirement. Upstream: apimachinery pkg/labels/selector.go, NewRequirement. */
export function requirementProblem({
  key,
  operator,
  values,
}: SelectorRequirement): RequirementProblem | undefined {
  const keyProblem = labelKeyProblem(key);
  if (keyProblem) return { part: 'key', detail: keyProblem };
  const detail = countProblem(operator, values) ?? values.map(labelValueProblem).find(Boolean);
  return detail ? { part: 'values', detail } : undefined;
}

function countProblem(operator: SelectorOperator, values: readonly string[]): string | undefined {
  const takesNone = operator === 'exists' || operator === '!';
  if (takesNone && values.length > 0) return 'must be empty for this operator';
  if (!takesNone && values.length === 0) return 'must not be empty for this operator';
  if (operator !== 'gt' && operator !== 'lt') return undefined;
  return values.length > 1 || Number.isNaN(integerOf(values[0]))
    ? 'must be one integer'
    : undefined;
}

/** The operators allowed in a selector object. */
export const objectOperators: ReadonlyMap<string, SelectorOperator> = new Map<
  string,
  SelectorOperator
>([
  ['In', 'in'],
  ['NotIn', 'notin'],
  ['Exists', 'exists'],
  ['DoesNotExist', '!'],
]);

/**
 * Validates a selector object. Throws an InvalidSelectorError that lists every invalid entry: an unknown operator, an
 * invalid label key or value, or the wrong number of values.
 * Upstream: apimachinery pkg/apis/meta/v1/helpers.go, LabelSelectorAsSelector.
 */
export function checkLabelSelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector) {
  const errors = [
    ...Object.entries(matchLabels).map(([key, value]) => labelError(key, value)),
    ...matchExpressions.map((each, i) =>
      expressionError(objectOperators, each, `matchExpressions[${i}]`),
    ),
  ].filter((error) => error !== undefined);
  if (errors.length > 0) throw new InvalidSelectorError(errors);
}

function labelError(key: string, value: string): FieldError | undefined {
  const problem = requirementProblem({ key, operator: '=', values: [value] });
  if (!problem) return undefined;
  return { type: 'FieldValueInvalid', field: 'matchLabels', detail: `${key}: ${problem.detail}` };
}

/**
 * Returns the first error in an expression, checking its operator, key and values in that order. `operators` maps each
 * allowed operator to its equivalent in a requirement.
 */
export function expressionError(
  operators: ReadonlyMap<string, SelectorOperator>,
  { key, operator: name, values = [] }: LabelSelectorRequirement,
  path: string,
): FieldError | undefined {
  const operator = operators.get(name);
  if (!operator) {
    const detail = `must be one of ${[...operators.keys()].join(', ')}`;
    return { type: 'FieldValueNotSupported', field: `${path}.operator`, badValue: name, detail };
  }
  const problem = requirementProblem({ key, operator, values });
  if (!problem) return undefined;
  return { type: 'FieldValueInvalid', field: `${path}.${problem.part}`, detail: problem.detail };
}
