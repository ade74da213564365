import type { FieldError, Toleration } from 'course/kit';
import { invalidValue, validateEnum, validateString } from '#apimachinery';
import { labelValue, qualifiedName } from '../fields/text-formats.ts';

/** What a taint does to Pods that do not tolerate it. */
export const taintEffects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const;

/** What is wrong with the taints that a Pod tolerates. Upstream: ValidateTolerations. */
export function checkTolerations(field: string, tolerations: readonly Toleration[] = []) {
  return tolerations.flatMap((toleration, i) => checkToleration(`${field}[${i}]`, toleration));
}

function checkToleration(field: string, toleration: Toleration): FieldError[] {
  const { key = '', operator = '', value = '', effect = '', tolerationSeconds } = toleration;
  const forAll =
    'operator must be Exists when `key` is empty, which means "match all values and all keys"';
  const noExecute = "effect must be 'NoExecute' when `tolerationSeconds` is set";
  return [
    ...(key === '' ? [] : validateString(`${field}.key`, key, qualifiedName)),
    ...(key === '' && operator !== 'Exists'
      ? [invalidValue(`${field}.operator`, operator, forAll)]
      : []),
    ...(tolerationSeconds !== undefined && effect !== 'NoExecute'
      ? [invalidValue(`${field}.effect`, effect, noExecute)]
      : []),
    ...checkValue(`${field}.operator`, operator, value),
    ...validateEnum(`${field}.effect`, effect || undefined, taintEffects),
  ];
}

function checkValue(field: string, operator: string, value: string): FieldError[] {
  if (operator === 'Exists' && value)
    return [invalidValue(field, value, "value must be empty when `operator` is 'Exists'")];
  if (operator === '' || operator === 'Equal') return validateString(field, value, labelValue);
  return validateEnum(field, operator, ['Equal', 'Exists']);
}
