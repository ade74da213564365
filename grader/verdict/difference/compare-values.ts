import { printSpecialObject } from '../print-value.ts';
import { compareLists } from './compare-lists.ts';
import { compareTexts } from './compare-texts.ts';
import { type Compare, type Difference, fieldAt, missing } from './difference.ts';

/** What counts as a difference. */
export interface Comparison {
  /** A field that is undefined is not the same as one that is missing. */
  readonly strict: boolean;
  /** Only the fields that were expected count. */
  readonly isPart: boolean;
}

/** So many parts are looked at. What differs further on is not found. */
const mostParts = 200_000;

/**
 * Where `received` is not what was expected, in the order of the expected value. The order of keys does not count.
 */
export function compareValues(
  expected: unknown,
  received: unknown,
  how: Comparison,
): Iterable<Difference> {
  let parts = 0;
  const compare: Compare = function* (at, wanted, came) {
    parts += 1;
    if (parts > mostParts || Object.is(wanted, came)) return;
    if (isMatcher(wanted)) yield* compareMatcher(at, wanted, came, compare);
    else if (typeof wanted === 'string' && typeof came === 'string')
      yield* compareTexts(at, wanted, came, compare);
    else if (!isObject(wanted) || !isObject(came)) yield { at, expected: wanted, received: came };
    else yield* compareObjects(at, wanted, came, compare, how);
  };
  return compare('', expected, received);
}

function* compareObjects(
  at: string,
  expected: object,
  received: object,
  compare: Compare,
  how: Comparison,
): Iterable<Difference> {
  const [wanted, came] = [partsOf(expected), partsOf(received)];
  if (Array.isArray(wanted) && Array.isArray(came)) yield* compareLists(at, wanted, came, compare);
  else if (wanted instanceof Map && came instanceof Map)
    yield* compareFields(at, wanted, came, compare, how);
  else if (wanted !== came) yield { at, expected, received };
}

/** Fields by their names, a list of items, or a text for what has no parts. */
function partsOf(value: object): ReadonlyMap<string, unknown> | readonly unknown[] | string {
  if (Array.isArray(value)) return value;
  if (value instanceof Set) return [...value];
  if (value instanceof Map)
    return new Map(
      [...value].map(([key, item]) => [typeof key === 'string' ? key : String(key), item]),
    );
  return printSpecialObject(value) ?? new Map(Object.entries(value));
}

function* compareFields(
  at: string,
  expected: ReadonlyMap<string, unknown>,
  received: ReadonlyMap<string, unknown>,
  compare: Compare,
  { strict, isPart }: Comparison,
): Iterable<Difference> {
  const read = (from: ReadonlyMap<string, unknown>, key: string) =>
    from.has(key) ? from.get(key) : missing;
  for (const key of new Set([...expected.keys(), ...(isPart ? [] : received.keys())])) {
    const isUnset = expected.get(key) === undefined && received.get(key) === undefined;
    if (isUnset && !strict) continue;
    // Suites write `undefined` for a field that must not be set.
    const wanted = expected.get(key) === undefined && !isUnset ? missing : read(expected, key);
    yield* compare(fieldAt(at, key), wanted, read(received, key));
  }
}

/** One of vitest's asymmetric matchers, such as expect.any(Number). */
interface Matcher {
  asymmetricMatch(value: unknown): boolean;
  readonly sample?: unknown;
}

function isMatcher(value: unknown): value is Matcher {
  return (
    isObject(value) && 'asymmetricMatch' in value && typeof value.asymmetricMatch === 'function'
  );
}

/** Of `expect.objectContaining` only the fields that it names count. */
function* compareMatcher(
  at: string,
  expected: Matcher,
  received: unknown,
  compare: Compare,
): Iterable<Difference> {
  if (received !== missing && expected.asymmetricMatch(received)) return;
  const { sample } = expected;
  const names = String(expected) === 'ObjectContaining' && isObject(sample) && isObject(received);
  if (!names) yield { at, expected, received };
  else
    for (const [key, wanted] of Object.entries(sample)) {
      const came = (received as Record<string, unknown>)[key];
      yield* compare(
        fieldAt(at, key),
        wanted,
        came === undefined && !(key in received) ? missing : came,
      );
    }
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
