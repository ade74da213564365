import type { FieldError, LabelSelector, LabelSelectorRequirement } from 'course/kit';
import { forbiddenValue, invalidValue, requiredValue, validateString } from '#apimachinery';
import { checkLabels } from './metadata.ts';
import { labelValue, qualifiedName } from './text-formats.ts';

/** What is wrong with a selector of labels. Upstream: apimachinery pkg/apis/meta/v1/validation/validation.go. */
export function checkSelector(field: string, selector: LabelSelector = {}): FieldError[] {
  const { matchLabels, matchExpressions = [] } = selector;
  return [
    ...checkLabels(`${field}.matchLabels`, matchLabels),
    ...matchExpressions.flatMap((requirement, i) =>
      checkRequirement(`${field}.matchExpressions[${i}]`, requirement),
    ),
  ];
}

/** Whether a selector selects everything. */
export function isEmptySelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector) {
  return Object.keys(matchLabels).length + matchExpressions.length === 0;
}

function checkRequirement(
  field: string,
  { key, operator, values = [] }: LabelSelectorRequirement,
): FieldError[] {
  return [
    ...checkOperator(field, operator, values.length),
    ...validateString(`${field}.key`, key ?? '', qualifiedName),
    ...values.flatMap((value, i) => validateString(`${field}.values[${i}]`, value, labelValue)),
  ];
}

function checkOperator(field: string, operator: string, count: number): FieldError[] {
  const when = (names: string) => `when \`operator\` is ${names}`;
  if (operator === 'In' || operator === 'NotIn')
    return count > 0
      ? []
      : [requiredValue(`${field}.values`, `must be specified ${when("'In' or 'NotIn'")}`)];
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    const detail = `may not be specified ${when("'Exists' or 'DoesNotExist'")}`;
    return count === 0 ? [] : [forbiddenValue(`${field}.values`, detail)];
  }
  return [invalidValue(`${field}.operator`, operator ?? '', 'not a valid selector operator')];
}
