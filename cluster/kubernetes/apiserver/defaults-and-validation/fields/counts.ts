import type { FieldError } from 'course/kit';
import { invalidValue, validateNonNegative } from '#apimachinery';
import { errorIf } from './rule-lists.ts';

/** Nothing wrong if none of the named numbers is below 0. */
export function checkCounts<Name extends string>(
  field: string,
  counts: { readonly [Each in NoInfer<Name>]?: number | undefined },
  names: readonly Name[],
): FieldError[] {
  return names.flatMap((name) => validateNonNegative(`${field}.${name}`, counts[name]));
}

/** Nothing wrong if the number is missing or above 0. */
export function checkPositive(field: string, count: number | undefined): FieldError[] {
  return errorIf((count ?? 1) < 1, invalidValue(field, count, 'must be greater than 0'));
}

/** What is wrong with a number that can be a share: `1`, `25%`. */
export function checkCountOrShare(field: string, count: number | string = 0): FieldError[] {
  if (typeof count === 'number') return validateNonNegative(field, count);
  const why =
    "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')";
  return errorIf(!/^\d+%$/.test(count), invalidValue(field, count, why));
}

/** Nothing wrong unless it is a share of more than all. */
export function checkAtMostAll(field: string, count: number | string = 0): FieldError[] {
  const isMore = String(count).endsWith('%') && readCount(count) > 100;
  return errorIf(isMore, invalidValue(field, count, 'must not be greater than 100%'));
}

/** The number in `3` or `25%`; 0 if there is none. */
export function readCount(count: number | string = 0): number {
  return /^(-?\d+|\d+%)$/.test(String(count)) ? Number.parseInt(String(count), 10) : 0;
}
