import type { FieldError } from 'course/kit';
import { validateNonNegative } from '#apimachinery';
import { invalidIf } from './validators.ts';

/** Validates that none of the named fields is negative. */
export function validateNonNegativeFields<Name extends string>(
  path: string,
  counts: { readonly [Each in NoInfer<Name>]?: number | undefined },
  names: readonly Name[],
): FieldError[] {
  return names.flatMap((name) => validateNonNegative(`${path}.${name}`, counts[name]));
}

/** Validates that a number is positive, if it's set. */
export function validatePositive(path: string, count: number | undefined): FieldError[] {
  return invalidIf((count ?? 1) < 1, path, count, 'must be greater than 0');
}

/** Validates a non-negative integer or a percentage, such as `1` or `25%`. */
export function validateIntOrPercent(path: string, count: number | string = 0): FieldError[] {
  if (typeof count === 'number') return validateNonNegative(path, count);
  const message =
    "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')";
  return invalidIf(!/^\d+%$/.test(count), path, count, message);
}

/** Rejects a percentage above 100%. */
export function validateAtMost100Percent(path: string, count: number | string = 0): FieldError[] {
  const isOver100Percent = String(count).endsWith('%') && parseIntOrPercent(count) > 100;
  return invalidIf(isOver100Percent, path, count, 'must not be greater than 100%');
}

/** Returns the number in `3` or `25%`, or 0 if the value is neither. */
export function parseIntOrPercent(count: number | string = 0): number {
  return /^(-?\d+|\d+%)$/.test(String(count)) ? Number.parseInt(String(count), 10) : 0;
}
