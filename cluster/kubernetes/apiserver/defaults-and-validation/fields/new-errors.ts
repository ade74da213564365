import { type FieldError, fieldErrorText } from 'course/kit';

/**
 * Validates an object, ignoring errors that the stored version already had. This ratcheting lets
 * objects stored under looser rules be updated and deleted.
 * Upstream: apiextensions-apiserver pkg/apiserver/validation/ratcheting.go.
 */
export function findNewErrors<T>(
  validate: (object: T) => readonly FieldError[],
  object: T,
  old: T | undefined,
): readonly FieldError[] {
  const errors = validate(object);
  if (!old || errors.length === 0) return errors;
  const oldErrors = new Set(validate(old).map(fieldErrorText));
  return errors.filter((error) => !oldErrors.has(fieldErrorText(error)));
}
