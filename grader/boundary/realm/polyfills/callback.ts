/** A callback that receives a value and its index. */
export type Callback = (value: unknown, index: number) => unknown;

/**
 * Throws unless `callback` is a function. The built-ins do this even if they would never call it.
 */
export function requireCallable(callback: unknown): void {
  if (typeof callback !== 'function') throw new TypeError(`${String(callback)} is not a function`);
}
