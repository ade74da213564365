/** Gets a value and its index. */
export type Callback = (value: unknown, index: number) => unknown;

/** The language refuses what is no function, even where nothing would call it. */
export function requireCallable(callback: unknown): void {
  if (typeof callback !== 'function') throw new TypeError(`${String(callback)} is not a function`);
}
