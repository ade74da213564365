import * as fc from 'fast-check';

// Realistic names and numbers for property tests, imported by suites as `#lifelike`. The simplest
// values come first, because failing cases shrink toward them.

/**
 * Returns a name and similar ones that careless code confuses with it by prefix, suffix or sort
 * order.
 */
export function namesLike(name: string): readonly string[] {
  return [name, `${name}2`, name.slice(0, -1), `my-${name}`, `${name}-0`, `${name}-10`];
}

/** The default namespace, and some with overlapping names. */
export const namespaces: readonly string[] = ['default', 'dev', 'dev2', 'de', 'my-dev'];

/**
 * Object names: some that overlap, one that is a property of every JavaScript object, and one of
 * the maximum length.
 */
export const objectNames: readonly string[] = [...namesLike('web'), 'constructor', 'w'.repeat(253)];

/**
 * Integers near the boundaries where code tends to break: an extra digit, 32 bits, and the largest
 * safe integer.
 */
export const edgeNumbers: readonly number[] = [
  ...[0, 1, 2, 9, 10, 11, 99, 100, 101],
  ...[2 ** 31 - 1, 2 ** 31, 2 ** 32, 2 ** 32 + 1, Number.MAX_SAFE_INTEGER],
];

/** Generates one of the given values. */
export function oneOf<T>(values: readonly T[]): fc.Arbitrary<T> {
  return fc.constantFrom(...values);
}

/**
 * Generates a record whose fields are sometimes absent (never undefined), like objects from a
 * cluster.
 */
export function withGaps<T extends object>(
  fields: {
    [K in keyof T]: fc.Arbitrary<T[K]>;
  },
): fc.Arbitrary<Partial<T>> {
  return fc.record(fields, { requiredKeys: [] }) as fc.Arbitrary<Partial<T>>;
}
