import type { FieldError, LabelSelector, LabelSelectorRequirement } from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { validateLabels } from './metadata.ts';
import type { Rule } from './rules.ts';
import { labelValue, qualifiedName } from './text-formats.ts';
import { forbiddenIf, requiredIf } from './validators.ts';

export const whenOperator = 'when `operator` is';
const atLeastOneValue: Rule<number> = (path, count) =>
  requiredIf(count === 0, path, `must be specified ${whenOperator} 'In' or 'NotIn'`);
const noValues: Rule<number> = (path, count) =>
  forbiddenIf(count > 0, path, `may not be specified ${whenOperator} 'Exists' or 'DoesNotExist'`);

/** The operators that label and node selectors share, with the rule for how many values each takes. */
export const setOperators = {
  In: atLeastOneValue,
  NotIn: atLeastOneValue,
  Exists: noValues,
  DoesNotExist: noValues,
};

/**
 * Validates a label selector.
 * Upstream: apimachinery pkg/apis/meta/v1/validation/validation.go.
 */
export function validateLabelSelector(path: string, selector: LabelSelector = {}): FieldError[] {
  const { matchLabels, matchExpressions = [] } = selector;
  return [
    ...validateLabels(`${path}.matchLabels`, matchLabels),
    ...matchExpressions.flatMap((requirement, i) =>
      validateRequirement(`${path}.matchExpressions[${i}]`, requirement),
    ),
  ];
}

/** Returns true if a selector has no requirements, and so selects everything. */
export function isEmptySelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector) {
  return Object.keys(matchLabels).length + matchExpressions.length === 0;
}

function validateRequirement(path: string, requirement: LabelSelectorRequirement): FieldError[] {
  const { key = '', values = [] } = requirement;
  return [
    ...validateOperator(path, requirement, setOperators),
    ...validateString(`${path}.key`, key, qualifiedName),
    ...values.flatMap((value, i) => validateString(`${path}.values[${i}]`, value, labelValue)),
  ];
}

/** Validates a requirement's operator, and its number of values with that operator's rule. */
export function validateOperator(
  path: string,
  { operator = '', values = [] }: LabelSelectorRequirement,
  operators: Readonly<Record<string, Rule<number>>>,
): FieldError[] {
  if (Object.hasOwn(operators, operator))
    return operators[operator]!(`${path}.values`, values.length);
  return [invalidValue(`${path}.operator`, operator, 'not a valid selector operator')];
}
