export const format = (...values: unknown[]): string => values.join(' ');

/** Wraps a function that takes an error-first callback. */
export function promisify(fn: (...values: unknown[]) => void) {
  return (...values: unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) =>
      fn(...values, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value))),
    );
}

/**
 * Compares acyclic data: plain objects, arrays, maps and sets. Unlike in Node, order matters for
 * maps and sets.
 */
export function isDeepStrictEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return false;
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
  if (a instanceof Map || a instanceof Set) return isDeepStrictEqual([...a], [...(b as typeof a)]);
  if (a instanceof Date || a instanceof Error || a instanceof RegExp) return `${a}` === `${b}`;
  const keys = Object.keys(a);
  const isSame = (key: string) =>
    Object.hasOwn(b, key) && isDeepStrictEqual(Reflect.get(a, key), Reflect.get(b, key));
  return keys.length === Object.keys(b).length && keys.every(isSame);
}
