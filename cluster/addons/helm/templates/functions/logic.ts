import { isDeepStrictEqual } from 'node:util';
import { formatTemplateValue, isEmpty, type TemplateFunction } from '../values.ts';
import { satisfiesRange } from './satisfies-range.ts';

const createComparison =
  (predicate: (a: number, b: number) => boolean) => (a: unknown, b: unknown) => {
    if (typeof a === 'number' && typeof b === 'number') return predicate(a, b);
    if (typeof a !== typeof b)
      throw new Error(`can't compare ${formatTemplateValue(a)} with ${formatTemplateValue(b)}`);
    return predicate(String(a) < String(b) ? -1 : Number(a !== b), 0);
  };

/** Template functions for comparisons, conditions and arithmetic. */
export const logicFunctions: Readonly<Record<string, TemplateFunction>> = {
  add: (...values) => values.reduce((sum, value) => sum + Number(value), 0),
  coalesce: (...values) => values.find((value) => !isEmpty(value)),
  default: (fallback, ...[value]) => (isEmpty(value) ? fallback : value),
  empty: (value) => isEmpty(value),
  eq: (value, ...others) => others.some((other) => isDeepStrictEqual(value, other)),
  fail: (message) => {
    throw new Error(formatTemplateValue(message));
  },
  ge: createComparison((a, b) => a >= b),
  gt: createComparison((a, b) => a > b),
  int: (value) => Math.trunc(Number(value)) || 0,
  le: createComparison((a, b) => a <= b),
  lt: createComparison((a, b) => a < b),
  mul: (...values) => values.reduce((product, value) => product * Number(value), 1),
  ne: (a, b) => !isDeepStrictEqual(a, b),
  not: (value) => isEmpty(value),
  required: (message, value) => {
    if (value === undefined || value === null || value === '')
      throw new Error(formatTemplateValue(message));
    return value;
  },
  semverCompare: (range, version) =>
    satisfiesRange(formatTemplateValue(range), formatTemplateValue(version)),
  sub: (a, b) => Number(a) - Number(b),
  ternary: (ifTrue, ifFalse, condition) => (isEmpty(condition) ? ifFalse : ifTrue),
};
