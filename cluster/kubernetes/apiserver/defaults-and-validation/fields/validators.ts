import { deepEqual, type FieldError } from 'course/kit';
import {
  duplicateValue,
  forbiddenValue,
  immutableFieldMessage,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import type { TextFormat } from './text-formats.ts';

/**
 * Returns `[error]` if the condition is truthy and `[]` otherwise, for spreading into a list of
 * errors.
 */
export function errorIf(condition: unknown, error: FieldError): FieldError[] {
  return condition ? [error] : [];
}

/** Reports `Invalid value` if the condition is truthy. */
export function invalidIf(
  condition: unknown,
  path: string,
  value: unknown,
  detail: string,
): FieldError[] {
  return condition ? [invalidValue(path, value, detail)] : [];
}

/** Reports `Forbidden` if the condition is truthy. */
export function forbiddenIf(condition: unknown, path: string, detail: string): FieldError[] {
  return condition ? [forbiddenValue(path, detail)] : [];
}

/** Reports `Required value` if the value is missing. */
export function requiredIf(isMissing: unknown, path: string, detail = ''): FieldError[] {
  return isMissing ? [requiredValue(path, detail)] : [];
}

/** Reports `Duplicate value` if the value is a duplicate. */
export function duplicateIf(isDuplicate: unknown, path: string, value: unknown): FieldError[] {
  return isDuplicate ? [duplicateValue(path, value)] : [];
}

/** Validates that a string is non-empty and has the format. */
export function validateRequiredString(
  path: string,
  value: string | undefined,
  format: TextFormat = () => [],
  detail = '',
): FieldError[] {
  return value ? validateString(path, value, format) : [requiredValue(path, detail)];
}

/** Validates a string's format, if it's set. */
export function validateOptionalString(
  path: string,
  value: string | undefined,
  format: TextFormat,
): FieldError[] {
  return value === undefined ? [] : validateString(path, value, format);
}

/** Validates that a value is set and is one of the choices. */
export function validateRequiredEnum(
  path: string,
  value: string | undefined,
  choices: readonly string[],
): FieldError[] {
  return value ? validateEnum(path, value, choices) : [requiredValue(path)];
}

/** Validates each entry of a list, adding its index to the path. */
export function validateEach<T>(
  path: string,
  list: readonly T[] | undefined,
  validate: (path: string, entry: T, i: number) => readonly FieldError[],
): FieldError[] {
  return (list ?? []).flatMap((entry, i) => validate(`${path}[${i}]`, entry, i));
}

/** Reports `spec.controller: Too long: may not be more than 250 bytes`. */
export function validateMaxLength(path: string, length: number, max: number): FieldError[] {
  const detail = `may not be more than ${max} bytes`;
  return errorIf(length > max, { type: 'FieldValueTooLong', field: path, detail });
}

/** Reports `endpoints: Too many: 1001: must have at most 1000 items`. */
export function validateMaxItems(path: string, count: number, max: number): FieldError[] {
  const detail = `must have at most ${max} items`;
  return errorIf(count > max, { type: 'FieldValueTooMany', field: path, badValue: count, detail });
}

/** Rejects any change to a field. */
export function validateImmutableField(
  path: string,
  value: unknown,
  oldValue: unknown,
): FieldError[] {
  return errorIf(
    !deepEqual(value, oldValue),
    invalidValue(path, value ?? null, immutableFieldMessage),
  );
}

export function validateTokenLifetime(path: string, seconds?: number): FieldError[] {
  if (seconds === undefined) return [];
  const limit = seconds < 600 ? 'less than 10 minutes' : 'larger than 2^32 seconds';
  const isOutOfRange = seconds < 600 || seconds > 2 ** 32;
  return invalidIf(isOutOfRange, path, seconds, `may not specify a duration ${limit}`);
}
