/** Maps each type of field error, as named in a Status, to its printed form. */
export const fieldErrorTypes = {
  FieldValueNotFound: 'Not found',
  FieldValueRequired: 'Required value',
  FieldValueDuplicate: 'Duplicate value',
  FieldValueInvalid: 'Invalid value',
  FieldValueTypeInvalid: 'Invalid value',
  FieldValueNotSupported: 'Unsupported value',
  FieldValueForbidden: 'Forbidden',
  FieldValueTooLong: 'Too long',
  FieldValueTooMany: 'Too many',
} as const;

/**
 * A validation error. `field` is a path, such as `spec.containers[0].name` or `metadata.labels[app.kubernetes.io/name]`.
 * `detail` may be empty.
 * Upstream: apimachinery pkg/util/validation/field/errors.go.
 */
export interface FieldError {
  readonly type: keyof typeof fieldErrorTypes;
  readonly field: string;
  /** The rejected value. Omit it for Required, Forbidden and TooLong, which don't print it. */
  readonly badValue?: unknown;
  readonly detail: string;
}

/** Formats a field error: `spec.replicas: Invalid value: -1: must be greater than or equal to 0`. */
export function fieldErrorText(error: FieldError): string {
  return `${error.field}: ${fieldErrorBody(error)}`;
}

/** Formats a field error without the field path, as in the message of a Status cause. */
export function fieldErrorBody({ type, badValue, detail }: FieldError): string {
  const hidesValue = ['FieldValueRequired', 'FieldValueForbidden', 'FieldValueTooLong'].includes(
    type,
  );
  const parts = [fieldErrorTypes[type] as string];
  if (!hidesValue && badValue !== undefined) parts.push(JSON.stringify(badValue));
  if (detail !== '') parts.push(detail);
  return parts.join(': ');
}
