import type { FieldError } from 'course/kit';

/** The error if the rule is broken, to be spread into a list. */
export function errorIf(isBroken: unknown, error: FieldError): FieldError[] {
  return isBroken ? [error] : [];
}
