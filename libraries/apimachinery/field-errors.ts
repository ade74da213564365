import type { FieldError } from 'course/kit';

/** `spec.replicas: Invalid value: -1: must be ...` */
export function invalidValue(field: string, badValue: unknown, detail: string): FieldError {
  return { type: 'FieldValueInvalid', field, badValue, detail };
}

/** `spec.selector: Required value` */
export function requiredValue(field: string, detail = ''): FieldError {
  return { type: 'FieldValueRequired', field, detail };
}

/** `spec: Forbidden: pod updates may not change ...` */
export function forbiddenValue(field: string, detail: string): FieldError {
  return { type: 'FieldValueForbidden', field, detail };
}

/** `spec.containers[0].name: Duplicate value: "web"` */
export function duplicateValue(field: string, badValue: unknown): FieldError {
  return { type: 'FieldValueDuplicate', field, badValue, detail: '' };
}

/** `spec.containers[0].volumeMounts[0].name: Not found: "data"` */
export function missingReference(field: string, badValue: unknown): FieldError {
  return { type: 'FieldValueNotFound', field, badValue, detail: '' };
}

/**
 * Checks that a value, if set, is one of `choices`: `spec.type: Unsupported value: "Fancy":
 * supported values: ...`
 */
export function validateEnum(
  field: string,
  value: string | undefined,
  choices: readonly string[],
): FieldError[] {
  if (value === undefined || choices.includes(value)) return [];
  const detail = `supported values: ${choices.map((choice) => JSON.stringify(choice)).join(', ')}`;
  return [{ type: 'FieldValueNotSupported', field, badValue: value, detail }];
}

/** Checks that a number, if set, isn't negative. */
export function validateNonNegative(field: string, value: number | undefined): FieldError[] {
  if (value === undefined || value >= 0) return [];
  return [invalidValue(field, value, 'must be greater than or equal to 0')];
}

/**
 * The error detail for a field that an update must not change. Empty and missing count as the same
 * value.
 */
export const immutableFieldMessage = 'field is immutable';

/** Returns one error for each problem that `findProblems` finds in a string. */
export function validateString(
  field: string,
  text: string,
  findProblems: (text: string) => readonly string[],
): FieldError[] {
  return findProblems(text).map((problem) => invalidValue(field, text, problem));
}
