import { isDeepStrictEqual } from 'node:util';
import { isEmpty, printValue, type TemplateFunction } from '../values.ts';
import { fitsVersion } from './fits-version.ts';

const compare = (decide: (a: number, b: number) => boolean) => (a: unknown, b: unknown) => {
  if (typeof a === 'number' && typeof b === 'number') return decide(a, b);
  if (typeof a !== typeof b)
    throw new Error(`can't compare ${printValue(a)} with ${printValue(b)}`);
  return decide(String(a) < String(b) ? -1 : Number(a !== b), 0);
};

/** Functions that compare, decide and count. */
export const logicFunctions: Readonly<Record<string, TemplateFunction>> = {
  add: (...values) => values.reduce((sum, value) => sum + Number(value), 0),
  coalesce: (...values) => values.find((value) => !isEmpty(value)),
  default: (other, ...[value]) => (isEmpty(value) ? other : value),
  empty: (value) => isEmpty(value),
  eq: (value, ...others) => others.some((other) => isDeepStrictEqual(value, other)),
  fail: (message) => {
    throw new Error(printValue(message));
  },
  ge: compare((a, b) => a >= b),
  gt: compare((a, b) => a > b),
  int: (value) => Math.trunc(Number(value)) || 0,
  le: compare((a, b) => a <= b),
  lt: compare((a, b) => a < b),
  mul: (...values) => values.reduce((product, value) => product * Number(value), 1),
  ne: (a, b) => !isDeepStrictEqual(a, b),
  not: (value) => isEmpty(value),
  required: (message, value) => {
    if (value === undefined || value === null || value === '') throw new Error(printValue(message));
    return value;
  },
  semverCompare: (range, version) => fitsVersion(printValue(range), printValue(version)),
  sub: (a, b) => Number(a) - Number(b),
  ternary: (yes, no, decides) => (isEmpty(decides) ? no : yes),
};
