/** Marks a field or item that is absent. */
export const missing: unique symbol = Symbol('missing');

/** One difference between the expected and the received value. */
export interface Difference {
  /** The path to it, such as `[2].metadata.name`. Empty for the value itself. */
  readonly at: string;
  readonly expected: unknown;
  readonly received: unknown;
}

/** A piece of a string that is already formatted for display. */
export class Excerpt {
  constructor(readonly text: string) {}
}

const simpleKey = /^[A-Za-z_$][\w$]*$/;

/** Appends a key to a path. */
export function appendKey(at: string, key: string): string {
  if (!simpleKey.test(key)) return `${at}[${JSON.stringify(key)}]`;
  return at ? `${at}.${key}` : key;
}

/** Recursively compares two values at the path `at`. */
export type Compare = (at: string, expected: unknown, received: unknown) => Iterable<Difference>;
