import type { FieldError, Toleration } from 'course/kit';
import { invalidValue, validateEnum, validateString } from '#apimachinery';
import { labelValue, qualifiedName } from '../fields/text-formats.ts';
import { invalidIf } from '../fields/validators.ts';

/** The effects that a taint can have on Pods that don't tolerate it. */
export const taintEffects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const;

/**
 * Validates a Pod's tolerations.
 * Upstream: ValidateTolerations.
 */
export function validateTolerations(path: string, tolerations: readonly Toleration[] = []) {
  return tolerations.flatMap((toleration, i) => validateToleration(`${path}[${i}]`, toleration));
}

function validateToleration(path: string, toleration: Toleration): FieldError[] {
  const { key = '', operator = '', value = '', effect = '', tolerationSeconds } = toleration;
  const emptyKeyMessage =
    'operator must be Exists when `key` is empty, which means "match all values and all keys"';
  const noExecuteMessage = "effect must be 'NoExecute' when `tolerationSeconds` is set";
  return [
    ...(key === '' ? [] : validateString(`${path}.key`, key, qualifiedName)),
    ...invalidIf(
      key === '' && operator !== 'Exists',
      `${path}.operator`,
      operator,
      emptyKeyMessage,
    ),
    ...invalidIf(
      tolerationSeconds !== undefined && effect !== 'NoExecute',
      `${path}.effect`,
      effect,
      noExecuteMessage,
    ),
    ...validateOperatorAndValue(`${path}.operator`, operator, value),
    ...validateEnum(`${path}.effect`, effect || undefined, taintEffects),
  ];
}

function validateOperatorAndValue(path: string, operator: string, value: string): FieldError[] {
  if (operator === 'Exists' && value)
    return [invalidValue(path, value, "value must be empty when `operator` is 'Exists'")];
  if (operator === '' || operator === 'Equal') return validateString(path, value, labelValue);
  return validateEnum(path, operator, ['Equal', 'Exists']);
}
