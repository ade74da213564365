import { deepEqual, type FieldError } from 'course/kit';
import {
  immutableFieldMessage,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import type { TextFormat } from './text-formats.ts';

/** One line in a list of rules: the error if the rule is broken, else nothing. */
export function errorIf(isBroken: unknown, error: FieldError): FieldError[] {
  return isBroken ? [error] : [];
}

/** What is wrong with a text that must be there. */
export function checkRequiredText(
  field: string,
  text: string | undefined,
  format: TextFormat = () => [],
  detail = '',
): FieldError[] {
  return text ? validateString(field, text, format) : [requiredValue(field, detail)];
}

/** What is wrong with a text that may be missing. */
export function checkOptionalText(
  field: string,
  text: string | undefined,
  format: TextFormat,
): FieldError[] {
  return text === undefined ? [] : validateString(field, text, format);
}

/** What is wrong with a choice that must be made. */
export function checkRequiredChoice(
  field: string,
  value: string | undefined,
  choices: readonly string[],
): FieldError[] {
  return value ? validateEnum(field, value, choices) : [requiredValue(field)];
}

/** What is wrong with the entries of a list. */
export function checkEach<T>(
  field: string,
  list: readonly T[] | undefined,
  check: (field: string, entry: T, i: number) => readonly FieldError[],
): FieldError[] {
  return (list ?? []).flatMap((entry, i) => check(`${field}[${i}]`, entry, i));
}

/** `spec.controller: Too long: may not be more than 250 bytes` */
export function checkLength(field: string, length: number, most: number): FieldError[] {
  const detail = `may not be more than ${most} bytes`;
  return errorIf(length > most, { type: 'FieldValueTooLong', field, detail });
}

/** `endpoints: Too many: 1001: must have at most 1000 items` */
export function checkCount(field: string, count: number, most: number): FieldError[] {
  const detail = `must have at most ${most} items`;
  return errorIf(count > most, { type: 'FieldValueTooMany', field, badValue: count, detail });
}

/** Refuses the change of a field. */
export function checkUnchanged(field: string, now: unknown, before: unknown): FieldError[] {
  return errorIf(!deepEqual(now, before), invalidValue(field, now ?? null, immutableFieldMessage));
}
