import { printSpecialObject } from '../print-value.ts';
import { compareLists } from './compare-lists.ts';
import { compareStrings } from './compare-strings.ts';
import { appendKey, type Compare, type Difference, missing } from './difference.ts';

export interface CompareOptions {
  /** Distinguish a field that is undefined from one that is missing. */
  readonly strict: boolean;
  /** Compare only the expected fields, like `toMatchObject`. */
  readonly isPartial: boolean;
}

/** Stop after comparing this many nodes. Later differences aren't found. */
const maxNodes = 200_000;

/**
 * Yields the differences between two values, in the order of the expected one. Key order is
 * ignored.
 */
export function compareValues(
  expected: unknown,
  received: unknown,
  options: CompareOptions,
): Iterable<Difference> {
  let visited = 0;
  const compare: Compare = function* (at, want, got) {
    visited += 1;
    if (visited > maxNodes || Object.is(want, got)) return;
    if (isMatcher(want)) yield* compareMatcher(at, want, got, compare);
    else if (typeof want === 'string' && typeof got === 'string')
      yield* compareStrings(at, want, got, compare);
    else if (!isObject(want) || !isObject(got)) yield { at, expected: want, received: got };
    else yield* compareObjects(at, want, got, compare, options);
  };
  return compare('', expected, received);
}

function* compareObjects(
  at: string,
  expected: object,
  received: object,
  compare: Compare,
  options: CompareOptions,
): Iterable<Difference> {
  const want = decompose(expected);
  const got = decompose(received);
  if (Array.isArray(want) && Array.isArray(got)) yield* compareLists(at, want, got, compare);
  else if (want instanceof Map && got instanceof Map)
    yield* compareFields(at, want, got, compare, options);
  else if (want !== got) yield { at, expected, received };
}

/**
 * Normalizes an object to a map of fields, an array of items, or a string if it is compared as a
 * whole.
 */
function decompose(value: object): ReadonlyMap<string, unknown> | readonly unknown[] | string {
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
  { strict, isPartial }: CompareOptions,
): Iterable<Difference> {
  const read = (from: ReadonlyMap<string, unknown>, key: string) =>
    from.has(key) ? from.get(key) : missing;
  for (const key of new Set([...expected.keys(), ...(isPartial ? [] : received.keys())])) {
    const isUnset = expected.get(key) === undefined && received.get(key) === undefined;
    if (isUnset && !strict) continue;
    // Suites write `undefined` for a field that must not be set.
    const want = expected.get(key) === undefined && !isUnset ? missing : read(expected, key);
    yield* compare(appendKey(at, key), want, read(received, key));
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

/**
 * Compares against a matcher. For `expect.objectContaining`, it descends into the listed fields.
 */
function* compareMatcher(
  at: string,
  expected: Matcher,
  received: unknown,
  compare: Compare,
): Iterable<Difference> {
  if (received !== missing && expected.asymmetricMatch(received)) return;
  const { sample } = expected;
  const isObjectContaining =
    String(expected) === 'ObjectContaining' && isObject(sample) && isObject(received);
  if (!isObjectContaining) {
    yield { at, expected, received };
  } else {
    for (const [key, want] of Object.entries(sample)) {
      const got = (received as Record<string, unknown>)[key];
      yield* compare(
        appendKey(at, key),
        want,
        got === undefined && !(key in received) ? missing : got,
      );
    }
  }
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
