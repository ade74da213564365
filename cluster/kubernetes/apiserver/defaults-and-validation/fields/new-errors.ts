import { deepEqual, type FieldError, fieldErrorText } from 'course/kit';

/**
 * Validates a built-in object, ignoring errors that the stored version already had for the same
 * value. This lets objects that an earlier release accepted be updated and deleted.
 */
export function findNewErrors<T>(
  validate: (object: T) => readonly FieldError[],
  object: T,
  old: T | undefined,
): readonly FieldError[] {
  const errors = validate(object);
  if (!old || errors.length === 0) return errors;
  const oldErrors = new Set(validate(old).map(fieldErrorText));
  return errors.filter(
    (error) => !oldErrors.has(fieldErrorText(error)) || hasNewValue(error, object, old),
  );
}

/** Some messages don't quote the value, so the same text can be about a different one. */
function hasNewValue({ type, field }: FieldError, object: unknown, old: unknown): boolean {
  const value = readField(object, field);
  // Other errors name a whole struct, such as a container, for a mistake in one of its fields.
  const isAboutValue = typeof value !== 'object' || /TooLong|TooMany/.test(type);
  return isAboutValue && !deepEqual(value, readField(old, field));
}

/** Reads a path such as `spec.ports[0].name` or `data[a.txt]`. Undefined if it doesn't exist. */
function readField(object: unknown, path: string): unknown {
  const steps = path.match(/(?<=\[)[^\]]+|[^.[\]]+/g);
  return steps?.reduce((value, step) => (value as Record<string, unknown>)?.[step], object);
}
