import type { FieldError } from 'course/kit';
import { invalidValue } from '#apimachinery';

/** How many Pods may be missing or too many during a rollout: numbers, or shares of all. */
export interface Leeway {
  readonly maxSurge?: number | string;
  readonly maxUnavailable?: number | string;
}

/** What is wrong with the leeway: without any, a rollout could not begin. Settled by ValidateRollingUpdateDeployment. */
export function checkLeeway(field: string, leeway: Leeway): FieldError[] {
  const { maxSurge = 0, maxUnavailable = 0 } = leeway;
  return [
    ...checkCount(`${field}.maxUnavailable`, maxUnavailable),
    ...checkCount(`${field}.maxSurge`, maxSurge),
    ...(isNone(maxSurge) && isNone(maxUnavailable)
      ? [
          invalidValue(
            `${field}.maxUnavailable`,
            maxUnavailable,
            'may not be 0 when `maxSurge` is 0',
          ),
        ]
      : []),
  ];
}

/** What is wrong with a number that can be a share: `1`, `25%`. */
export function checkCount(field: string, count: number | string): FieldError[] {
  if (typeof count === 'number')
    return count >= 0 ? [] : [invalidValue(field, count, 'must be greater than or equal to 0')];
  if (!/^\d+%$/.test(count)) {
    const why =
      "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')";
    return [invalidValue(field, count, why)];
  }
  return Number.parseInt(count, 10) <= 100
    ? []
    : [invalidValue(field, count, 'must not be greater than 100%')];
}

function isNone(count: number | string): boolean {
  return Number.parseInt(String(count), 10) === 0;
}
