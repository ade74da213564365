import { type FieldError, fieldErrorText } from 'course/kit';

/**
 * What is wrong with an object, without what was wrong with the stored one already: an object from a time with fewer rules can still
 * be changed and deleted. Upstream: apiextensions-apiserver pkg/apiserver/validation/ratcheting.go.
 */
export function findNewErrors<T>(
  check: (object: T) => readonly FieldError[],
  object: T,
  old: T | undefined,
): readonly FieldError[] {
  const errors = check(object);
  if (!old || errors.length === 0) return errors;
  const known = new Set(check(old).map(fieldErrorText));
  return errors.filter((error) => !known.has(fieldErrorText(error)));
}
