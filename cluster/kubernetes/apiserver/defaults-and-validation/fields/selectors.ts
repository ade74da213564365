import type { FieldError, LabelSelector, LabelSelectorRequirement } from 'course/kit';
import { invalidValue, requiredValue, validateString } from '#apimachinery';
import { validateLabels } from './metadata.ts';
import { labelValue, qualifiedName } from './text-formats.ts';
import { forbiddenIf } from './validators.ts';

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

function validateRequirement(
  path: string,
  { key, operator, values = [] }: LabelSelectorRequirement,
): FieldError[] {
  return [
    ...validateOperator(path, operator, values.length),
    ...validateString(`${path}.key`, key ?? '', qualifiedName),
    ...values.flatMap((value, i) => validateString(`${path}.values[${i}]`, value, labelValue)),
  ];
}

function validateOperator(path: string, operator: string, valueCount: number): FieldError[] {
  const when = (names: string) => `when \`operator\` is ${names}`;
  if (operator === 'In' || operator === 'NotIn')
    return valueCount > 0
      ? []
      : [requiredValue(`${path}.values`, `must be specified ${when("'In' or 'NotIn'")}`)];
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    const detail = `may not be specified ${when("'Exists' or 'DoesNotExist'")}`;
    return forbiddenIf(valueCount !== 0, `${path}.values`, detail);
  }
  return [invalidValue(`${path}.operator`, operator ?? '', 'not a valid selector operator')];
}
