// Encodes values to send across the sandbox boundary, between the test suite and the learner's
// code. Plain data stays JSON, and anything else becomes a tagged array. Functions and some class
// instances stay on this side and are sent as an id. Other objects with methods send a copy of
// their data plus an id, through which the receiver calls the methods.
import { encodeBytes } from './bytes.ts';
import { getErrorClassName } from './errors.ts';
import { mayBeCallable } from './may-be-callable.ts';
import { isPlainData } from './plain-data.ts';
import { SeenObjects } from './seen-objects.ts';
import { getProxyShape, getShape, isRemoteProxy, type Shape } from './shape.ts';
import { markSharedObjects } from './shared-objects.ts';
import {
  type Reference,
  Tag,
  tagged,
  tagMarker,
  type Wire,
  WireError,
  wireLimits,
} from './wire.ts';

/** The hooks that the encoder needs from its side of the boundary. */
export interface EncodeHooks {
  /** Returns the receiver's id for `target`, if it's a proxy for one of the receiver's objects. */
  getRemoteId(target: object): number | undefined;
  /**
   * Returns true for an object that stays on this side and is called remotely instead of being
   * copied.
   */
  isPassedByReference(target: object): boolean;
  /** Registers `target` so that the other side can call it, and returns its id. */
  register(target: object): number;
}

const { isArray } = Array;
const { is, keys, getPrototypeOf } = Object;
const { isFinite: isFiniteNumber } = Number;
const objectPrototype = Object.prototype;
const arrayPrototype = Array.prototype;

/**
 * Converts a value to its wire form. Plain data is returned without copying, so serialize the
 * result before anything mutates it. Throws WireError if the value is too deep, too large or
 * circular.
 */
export function encode(value: unknown, hooks: EncodeHooks): Wire {
  const seen = new SeenObjects();
  if (isPlainData(value, seen))
    return seen.hasRepeats ? markSharedObjects(value as Wire) : (value as Wire);
  const encoder = new Encoder(hooks);
  const wire = encoder.encodeValue(value, 0);
  return encoder.seen.hasRepeats ? markSharedObjects(wire) : wire;
}

class Encoder {
  private nodes = 0;
  readonly seen = new SeenObjects();
  private readonly encoded: Wire[] = [];
  constructor(private readonly hooks: EncodeHooks) {}

  encodeValue(value: unknown, depth: number): Wire {
    if (++this.nodes > wireLimits.nodes)
      throw new WireError(`the value has more than ${wireLimits.nodes} elements`);
    switch (typeof value) {
      case 'string':
      case 'boolean':
        return value;
      case 'number':
        return isFiniteNumber(value) && (value !== 0 || !is(value, -0))
          ? value
          : encodeSpecialNumber(value);
      case 'object':
        return value === null ? null : this.encodeShared(value, depth + 1);
      case 'undefined':
        return tagged(Tag.undefined);
      case 'bigint':
        return encodeBigint(value);
      case 'symbol':
        return tagged(Tag.opaque, 'a symbol');
      default:
        return this.encodeReference(value as object, 'function');
    }
  }

  /**
   * Returns the same wire form for every occurrence of an object. Each is still visited, because it
   * counts toward the limits.
   */
  private encodeShared(value: object, depth: number): Wire {
    const wire = this.encodeObject(value, depth);
    const original = this.seen.visit(value);
    this.encoded[this.encoded.length] = wire;
    return this.encoded[original]!;
  }

  private encodeObject(value: object, depth: number): Wire {
    if (depth > wireLimits.depth)
      throw new WireError(
        `the value is nested more than ${wireLimits.depth} levels deep, or is circular`,
      );
    const remoteId = this.hooks.getRemoteId(value);
    if (remoteId !== undefined) return tagged(Tag.receiverRef, remoteId);
    const prototype = getPrototypeOf(value);
    if (prototype === objectPrototype)
      return this.encodeWithMethods(value, depth, getProxyShape(value));
    if (prototype === arrayPrototype) return this.encodeArray(value as unknown[], depth);
    if (value instanceof Error) return this.encodeError(value, depth);
    if (this.hooks.isPassedByReference(value)) return this.encodeReference(value, 'instance');
    return this.encodeBuiltIn(value, depth) ?? this.encodeWithMethods(value, depth);
  }

  /** Encodes instances of built-in classes. Returns undefined for any other object. */
  private encodeBuiltIn(value: object, depth: number): Wire | undefined {
    if (isArray(value)) return this.encodeArray([...value], depth);
    if (value instanceof Map) {
      const pairs = Array.from(
        value,
        ([k, v]): Wire => [this.encodeValue(k, depth), this.encodeValue(v, depth)],
      );
      return tagged(Tag.map, ...pairs);
    }
    if (value instanceof Set)
      return tagged(Tag.set, ...Array.from(value, (item) => this.encodeValue(item, depth)));
    if (value instanceof Date) return tagged(Tag.date, this.encodeValue(value.getTime(), depth));
    if (value instanceof Uint8Array) return tagged(Tag.bytes, encodeBytes(value));
    if (value instanceof Promise) return tagged(Tag.opaque, 'a Promise');
    return undefined;
  }

  /**
   * Encodes an object's data and the names of its methods. Own function properties count as methods
   * too, so that remote calls get the right `this`.
   */
  private encodeWithMethods(
    value: object,
    depth: number,
    { methods, getters } = getShape(value),
  ): Wire {
    const ownMethods: string[] = [];
    const data = this.encodeFields(value, depth, ownMethods);
    if (methods.length + ownMethods.length + getters.length === 0 && !isRemoteProxy(value))
      return data;
    return tagged(
      Tag.object,
      this.hooks.register(value),
      data,
      [...methods, ...ownMethods],
      [...getters],
    );
  }

  /** Encodes an array, copying it only if an item needs encoding. */
  private encodeArray(items: readonly unknown[], depth: number): Wire {
    let copy: Wire[] | undefined;
    for (let i = 0; i < items.length; i++) {
      const wire = this.encodeValue(items[i], depth);
      if (copy) copy.push(wire);
      else if (wire !== items[i]) copy = [...(items.slice(0, i) as Wire[]), wire];
    }
    const list = copy ?? (items as Wire[]);
    return items[0] === tagMarker ? tagged(Tag.array, ...list) : list;
  }

  /**
   * Encodes an object's own properties. Copies the object only if a value needs encoding or if its
   * class could affect JSON serialization. If `methods` is given, it collects the names of function
   * properties.
   */
  private encodeFields(value: object, depth: number, methods?: string[]): Wire {
    const from = value as Record<string, unknown>;
    const names = keys(value);
    const isPlain = getPrototypeOf(value) === objectPrototype;
    let copy = isPlain ? undefined : copyFirst(from, names, 0);
    for (let i = 0; i < names.length; i++) {
      const key = names[i]!;
      const item = from[key];
      const isOwnMethod =
        typeof item === 'function' && methods !== undefined && methods.length < wireLimits.names;
      if (isOwnMethod && mayBeCallable(key)) {
        methods.push(key);
        copy ??= copyFirst(from, names, i);
        continue;
      }
      const wire = this.encodeValue(item, depth);
      if (wire !== item) copy ??= copyFirst(from, names, i);
      if (copy) copy[key] = wire;
    }
    return copy ?? (value as Record<string, Wire>);
  }

  private encodeError(error: Error, depth: number): Wire {
    const { name, message, stack } = error;
    return tagged(
      Tag.error,
      truncateText(name),
      truncateText(message),
      truncateText(stack),
      this.encodeFields(error, depth),
      getErrorClassName(error),
    );
  }

  private encodeReference(target: object, kind: Reference['kind']): Wire {
    const remoteId = this.hooks.getRemoteId(target);
    if (remoteId !== undefined) return tagged(Tag.receiverRef, remoteId);
    const { methods, getters } = kind === 'instance' ? getShape(target) : emptyShape;
    const named = (kind === 'instance' ? target.constructor : target) as
      | { name?: unknown }
      | undefined;
    const id = this.hooks.register(target);
    return tagged(Tag.senderRef, id, kind, truncateText(named?.name), [...methods], [...getters]);
  }
}

const emptyShape: Shape = { methods: [], getters: [] };

/**
 * Copies the first `count` properties. The copy has no prototype, so `__proto__` is an ordinary
 * key.
 */
function copyFirst(
  from: Record<string, unknown>,
  names: readonly string[],
  count: number,
): Record<string, Wire> {
  const copy: Record<string, Wire> = Object.create(null);
  for (let i = 0; i < count; i++) copy[names[i]!] = from[names[i]!] as Wire;
  return copy;
}

function encodeSpecialNumber(value: number): Wire {
  return tagged(Tag.number, is(value, -0) ? '-0' : String(value));
}

function encodeBigint(value: bigint): Wire {
  const digits = value.toString();
  if (digits.length > wireLimits.bigintDigits)
    throw new WireError(`a bigint has more than ${wireLimits.bigintDigits} digits`);
  return tagged(Tag.bigint, digits);
}

function truncateText(value: unknown): string {
  return typeof value === 'string' ? value.slice(0, wireLimits.textBytes) : '';
}
