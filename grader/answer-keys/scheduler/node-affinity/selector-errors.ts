import type { FieldError } from 'course/kit';

/** Runs `call` and returns either its result or the fields named by its InvalidSelectorError. */
export function captureOutcome(call: () => unknown): unknown {
  try {
    return { returned: call() };
  } catch (error) {
    return invalidSelectorOutcome(...getErrorFields(error));
  }
}

/** Returns the expected outcome of a call that throws an InvalidSelectorError for these fields. */
export function invalidSelectorOutcome(...fields: string[]): unknown {
  return { thrown: 'InvalidSelectorError', fields };
}

/** Returns the fields named by an InvalidSelectorError. Rethrows any other error. */
export function getErrorFields(error: unknown): string[] {
  const { name, errors } = error as Error & { errors?: FieldError[] };
  if (name !== 'InvalidSelectorError' || !Array.isArray(errors)) throw error;
  return errors.map(({ field }) => field);
}
