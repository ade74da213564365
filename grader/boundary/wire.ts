// The wire format for values that cross the sandbox boundary. It's JSON: strings, numbers, arrays
// and plain objects are sent as they are (`__proto__` is an ordinary key). Anything else becomes a
// tagged array: `[tagMarker, tag, ...payload]`.

/** An encoded value. */
export type Wire = null | boolean | number | string | Wire[] | { [key: string]: Wire };

/** The first item of a tagged array. */
export const tagMarker = '\u0000';
/** The marker as it appears in JSON text. Text that doesn't contain it needs no decoding. */
export const escapedTagMarker = '\\u0000';

/** Creates a tagged array. */
export function tagged(tag: number, ...rest: Wire[]): Wire[] {
  return [tagMarker, tag, ...rest];
}

/** Returns the tag of an encoded value, or undefined if it isn't tagged. */
export function getTag(wire: Wire | undefined): Wire | undefined {
  return Array.isArray(wire) && wire[0] === tagMarker ? wire[1] : undefined;
}

/** The kinds of tagged arrays. */
export const Tag = {
  /** An ordinary array that happens to start with the marker. */
  array: 0,
  undefined: 1,
  /** NaN, Infinity, -Infinity or -0, as a string. */
  number: 2,
  bigint: 3,
  map: 4,
  set: 5,
  date: 6,
  bytes: 7,
  /** Name, message, stack, own properties, and the name of its kit or built-in class. */
  error: 8,
  /**
   * A function or instance that stays with the sender: id, kind, name, method names, getter names.
   */
  senderRef: 9,
  /** One of the receiver's own objects, sent back to it: id. */
  receiverRef: 10,
  /** A data object that also has methods: id, data, method names, getter names. */
  object: 11,
  /** A description of a value that can't cross, such as a promise or a symbol. */
  opaque: 12,
  /**
   * A whole value in which an object appears more than once: the value, and a flat list with the
   * positions of each repeat and its original.
   */
  shared: 13,
} as const;

/** Limits for one frame. Anything larger is rejected before it's read or decoded. */
export const wireLimits = {
  frameBytes: 4 * 1024 * 1024,
  depth: 200,
  nodes: 400_000,
  textBytes: 64 * 1024,
  bigintDigits: 4096,
  /** Methods and getters per object. */
  names: 1000,
} as const;

/** How much of a test's output is kept. Once it has printed more, the console stops formatting. */
export const maxOutputChars = 8192;

/** How much each file in a live cluster may print per time window. */
export const fileOutputLimits = { windowMs: 10_000, maxLines: 500, maxLineChars: 1000 } as const;

/**
 * Describes a function or object that stays with the sender, so that the receiver can create a
 * proxy for it.
 */
export interface Reference {
  readonly id: number;
  readonly kind: 'function' | 'instance';
  readonly name: string;
  readonly methods: readonly string[];
  readonly getters: readonly string[];
}

/** Thrown when a value exceeds a limit or is malformed. */
export class WireError extends Error {
  override readonly name = 'WireError';
}
