// Decodes values that arrive from the other side of the sandbox boundary. The wire form is JSON in
// which anything but plain data is a tagged array, `[tagMarker, tag, ...payload]`. The input may be
// hostile, so its shape and size are checked throughout.
import { decodeBytes } from './bytes.ts';
import { isPlainData } from './plain-data.ts';
import { findSharedObjects, ignoreSharedObjects } from './shared-objects.ts';
import {
  escapedTagMarker,
  getTag,
  type Reference,
  Tag,
  tagMarker,
  type Wire,
  WireError,
  wireLimits,
} from './wire.ts';

/** The hooks that the decoder needs from its side of the boundary. */
export interface DecodeHooks {
  /** Returns a proxy for a function or instance that lives on the other side. */
  getProxy(remote: Reference): unknown;
  /** Adds remote methods and getters to a decoded data object. */
  withMethods(data: object, remote: Reference): object;
  /**
   * Returns the local object that was registered under `id`. Throws WireError for an unknown id.
   */
  getLocal(requireId: number): unknown;
  /** Creates an error with the given name, message, properties and class. */
  createError(
    name: string,
    message: string,
    stack: string,
    data: Record<string, unknown>,
    className: string,
  ): unknown;
  /** Returns false for a property that must never hold a function on this side. */
  mayBeCallable(key: string): boolean;
}

/**
 * A placeholder for a value that can't cross the boundary, such as a promise. `what` describes the
 * value.
 */
export class Opaque {
  constructor(readonly what: string) {}
}

/**
 * Decodes a value from its wire form. This mutates `wire`, so the caller must own it. Pass the
 * source JSON as `text`, if available, to enable a fast path. Throws WireError for malformed input.
 */
export function decode(wire: Wire, hooks: DecodeHooks, text?: string): unknown {
  if (text && text.length < shortTextLength && !text.includes(escapedTagMarker))
    return requireValue(wire);
  if (getTag(wire) === Tag.shared) {
    const decoder = new Decoder(hooks, findSharedObjects(wire as Wire[]));
    return decoder.decodeValue(ignoreSharedObjects(wire), 0);
  }
  return isPlainData(wire) ? wire : decodeAll(wire, hooks);
}

/** Like `decode`, but without the fast paths, and an object that appears twice becomes two. */
export function decodeAll(wire: Wire, hooks: DecodeHooks): unknown {
  return new Decoder(hooks).decodeValue(ignoreSharedObjects(wire), 0);
}

/** JSON shorter than this can't exceed the limits on depth or size. */
const shortTextLength = 2 * wireLimits.depth;

const { keys, defineProperty } = Object;
const { isArray } = Array;

class Decoder {
  private nodes = 0;
  private decoded: WeakMap<object, unknown> | undefined;

  /** `originals` maps each occurrence of a repeated object to the first one. */
  constructor(
    private readonly hooks: DecodeHooks,
    private readonly originals?: WeakMap<object, object>,
  ) {}

  decodeValue(wire: Wire | undefined, depth: number): unknown {
    if (++this.nodes > wireLimits.nodes || depth > wireLimits.depth)
      throw new WireError('the value is too large');
    if (typeof wire !== 'object' || wire === null) return requireValue(wire);
    // A repeat is decoded too, because it counts toward the limits.
    const value = this.decodeContainer(wire, depth + 1);
    const original = this.originals?.get(wire);
    if (!original) return value;
    this.decoded ??= new WeakMap();
    if (!this.decoded.has(original)) this.decoded.set(original, value);
    return this.decoded.get(original);
  }

  private decodeContainer(wire: Wire & object, depth: number): unknown {
    if (!isArray(wire)) return this.decodeFields(wire, depth);
    return wire[0] === tagMarker ? this.decodeTagged(wire, depth) : this.decodeArray(wire, depth);
  }

  private decodeFields(wire: { [key: string]: Wire }, depth: number): Record<string, unknown> {
    const data = wire as Record<string, unknown>;
    const names = keys(wire);
    for (let i = 0; i < names.length; i++) {
      const key = names[i]!;
      const item = wire[key];
      const value = this.decodeValue(item, depth);
      if (value === item) continue;
      const isForbidden = typeof value === 'function' && !this.hooks.mayBeCallable(key);
      setOwn(data, key, isForbidden ? new Opaque('a function') : value);
    }
    return data;
  }

  private decodeTagged(wire: Wire[], depth: number): unknown {
    const [, tag, first] = wire;
    switch (tag) {
      case Tag.array:
        return this.decodeArray(wire.slice(2), depth);
      case Tag.undefined:
        return undefined;
      case Tag.number:
        return decodeSpecialNumber(first);
      case Tag.bigint:
        return decodeBigint(requireString(first));
      case Tag.map:
        return new Map(wire.slice(2).map((pair) => this.decodePair(pair, depth)));
      case Tag.set:
        return new Set(this.decodeArray(wire.slice(2), depth));
      case Tag.date:
        return new Date(this.decodeTime(first, depth));
      case Tag.bytes:
        return decodeBytes(requireString(first));
      case Tag.error:
        return this.decodeError(wire, depth);
      case Tag.senderRef:
        return this.hooks.getProxy(decodeReference(wire));
      case Tag.receiverRef:
        return this.hooks.getLocal(requireId(first));
      case Tag.object:
        return this.decodeObject(wire, depth);
      case Tag.opaque:
        return new Opaque(requireString(first).slice(0, 100));
      default:
        throw new WireError(`unknown tag ${JSON.stringify(tag)?.slice(0, 40)}`);
    }
  }

  private decodeArray(wire: Wire[], depth: number): unknown[] {
    const list = wire as unknown[];
    for (let i = 0; i < wire.length; i++) {
      const item = wire[i];
      const value = this.decodeValue(item, depth);
      if (value !== item) list[i] = value;
    }
    return list;
  }

  private decodePair(wire: Wire, depth: number): [unknown, unknown] {
    if (!Array.isArray(wire) || wire.length !== 2) throw new WireError('a map entry is not a pair');
    return [this.decodeValue(wire[0], depth), this.decodeValue(wire[1], depth)];
  }

  private decodeTime(wire: Wire | undefined, depth: number): number {
    const time = this.decodeValue(wire, depth);
    if (typeof time !== 'number') throw new WireError('a date is not a number');
    return time;
  }

  private decodeError(
    [, , name, message, stack, data, className = 'Error']: Wire[],
    depth: number,
  ): unknown {
    const fields = this.decodeFields(requireObject(data), depth);
    return this.hooks.createError(
      requireString(name),
      requireString(message),
      requireString(stack),
      fields,
      requireString(className),
    );
  }

  private decodeObject([, , ref, data, methods, getters]: Wire[], depth: number): object {
    const target = this.decodeFields(requireObject(data), depth);
    return this.hooks.withMethods(target, {
      id: requireId(ref),
      kind: 'instance',
      name: 'object',
      methods: requireNames(methods),
      getters: requireNames(getters),
    });
  }
}

/** Sets an own property. Plain assignment to `__proto__` would change the prototype. */
function setOwn(data: Record<string, unknown>, key: string, value: unknown): void {
  if (key !== '__proto__') data[key] = value;
  else
    defineProperty(data, key, {
      value,
      enumerable: true,
      configurable: true,
      writable: true,
    });
}

function requireValue(wire: Wire | undefined): unknown {
  if (wire === undefined) throw new WireError('a value is missing');
  return wire;
}

function decodeReference([, , refId, kind, name, methods, getters]: Wire[]): Reference {
  if (kind !== 'function' && kind !== 'instance') throw new WireError('unknown kind of reference');
  return {
    id: requireId(refId),
    kind,
    name: requireString(name),
    methods: requireNames(methods),
    getters: requireNames(getters),
  };
}

function requireString(wire: Wire | undefined): string {
  if (typeof wire !== 'string') throw new WireError('expected a string');
  return wire;
}

function requireId(wire: Wire | undefined): number {
  if (typeof wire !== 'number' || !Number.isSafeInteger(wire) || wire < 1)
    throw new WireError('an id is not an integer');
  return wire;
}

function requireNames(wire: Wire | undefined): string[] {
  if (!Array.isArray(wire) || wire.length > wireLimits.names)
    throw new WireError('expected an array of names');
  return wire.map(requireString);
}

function requireObject(wire: Wire | undefined): { [key: string]: Wire } {
  if (typeof wire !== 'object' || wire === null || Array.isArray(wire))
    throw new WireError('expected an object');
  return wire;
}

const specialNumbers = new Map([
  ['NaN', Number.NaN],
  ['Infinity', Number.POSITIVE_INFINITY],
  ['-Infinity', Number.NEGATIVE_INFINITY],
  ['-0', -0],
]);

function decodeSpecialNumber(wire: Wire | undefined): number {
  const special = specialNumbers.get(requireString(wire));
  if (special === undefined) throw new WireError('not a special number');
  return special;
}

function decodeBigint(digits: string): bigint {
  if (digits.length > wireLimits.bigintDigits || !/^-?\d+$/.test(digits))
    throw new WireError('not a bigint');
  return BigInt(digits);
}
