import { encodeBytes } from './bytes.ts';
import { mayBeCallable } from './ours-to-call.ts';
import { isPlainData } from './plain-data.ts';
import { announcedShape, isStandIn, type Shape, shapeOf } from './shape.ts';
import { caps, mark, type Reference, Tag, tagged, type Wire, WireError } from './wire.ts';

/** What the encoder asks of its side of the boundary. */
export interface Outgoing {
  /** The receiver's own thing behind `target`, if it is one that came from there. */
  theirs(target: object): number | undefined;
  /** True for an object that stays here and is called from there. */
  staysHere(target: object): boolean;
  /** Keeps `target` callable and gives its id. */
  keep(target: object): number;
}

const { isArray } = Array;
const { is, keys, getPrototypeOf } = Object;
const { isFinite: isFiniteNumber } = Number;
const objectPrototype = Object.prototype;
const arrayPrototype = Array.prototype;

/**
 * Turns a value into its wire form. What stands for itself is given as it is, not as a copy: it is to be turned into text at
 * once, before anybody changes it. Throws WireError when it is too deep, too large or cyclic.
 */
export function encode(value: unknown, outgoing: Outgoing): Wire {
  return isPlainData(value) ? (value as Wire) : new Encoder(outgoing).value(value, 0);
}

class Encoder {
  private nodes = 0;
  constructor(private readonly outgoing: Outgoing) {}

  value(value: unknown, depth: number): Wire {
    if (++this.nodes > caps.nodes)
      throw new WireError(`the value has more than ${caps.nodes} elements`);
    switch (typeof value) {
      case 'string':
      case 'boolean':
        return value;
      case 'number':
        return isFiniteNumber(value) && (value !== 0 || !is(value, -0)) ? value : number(value);
      case 'object':
        return value === null ? null : this.object(value, depth + 1);
      case 'undefined':
        return tagged(Tag.undefined);
      case 'bigint':
        return bigint(value);
      case 'symbol':
        return tagged(Tag.opaque, 'a symbol');
      default:
        return this.reference(value as object, 'function');
    }
  }

  private object(value: object, depth: number): Wire {
    if (depth > caps.depth)
      throw new WireError(
        `the value is nested more than ${caps.depth} levels deep, or is circular`,
      );
    const home = this.outgoing.theirs(value);
    if (home !== undefined) return tagged(Tag.yours, home);
    const prototype = getPrototypeOf(value);
    if (prototype === objectPrototype) return this.withMethods(value, depth, announcedShape(value));
    if (prototype === arrayPrototype) return this.list(value as unknown[], depth);
    if (value instanceof Error) return this.error(value, depth);
    if (this.outgoing.staysHere(value)) return this.reference(value, 'instance');
    return this.builtIn(value, depth) ?? this.withMethods(value, depth);
  }

  /** Values of JavaScript's own classes that cross as data. */
  private builtIn(value: object, depth: number): Wire | undefined {
    if (isArray(value)) return this.list([...value], depth);
    if (value instanceof Map) {
      const pairs = Array.from(
        value,
        ([k, v]): Wire => [this.value(k, depth), this.value(v, depth)],
      );
      return tagged(Tag.map, ...pairs);
    }
    if (value instanceof Set)
      return tagged(Tag.set, ...Array.from(value, (item) => this.value(item, depth)));
    if (value instanceof Date) return tagged(Tag.date, this.value(value.getTime(), depth));
    if (value instanceof Uint8Array) return tagged(Tag.bytes, encodeBytes(value));
    if (value instanceof Promise) return tagged(Tag.opaque, 'a Promise');
    return undefined;
  }

  /** An object's own functions are methods as well: called from there, they find the object that they belong to. */
  private withMethods(value: object, depth: number, { methods, getters } = shapeOf(value)): Wire {
    const own: string[] = [];
    const data = this.data(value, depth, own);
    if (methods.length + own.length + getters.length === 0 && !isStandIn(value)) return data;
    return tagged(Tag.object, this.outgoing.keep(value), data, [...methods, ...own], [...getters]);
  }

  /** A list whose items all stand for themselves is given as it is; only another one is copied. */
  private list(items: readonly unknown[], depth: number): Wire {
    let copy: Wire[] | undefined;
    for (let i = 0; i < items.length; i++) {
      const wire = this.value(items[i], depth);
      if (copy) copy.push(wire);
      else if (wire !== items[i]) copy = [...(items.slice(0, i) as Wire[]), wire];
    }
    const list = copy ?? (items as Wire[]);
    return items[0] === mark ? tagged(Tag.array, ...list) : list;
  }

  /**
   * The own values of an object, copied where one does not stand for itself, or where its class could have a say in what JSON
   * makes of it. Names of functions among them go to `methods`, if that is given.
   */
  private data(value: object, depth: number, methods?: string[]): Wire {
    const from = value as Record<string, unknown>;
    const names = keys(value);
    const isPlain = getPrototypeOf(value) === objectPrototype;
    let copy = isPlain ? undefined : copyFirst(from, names, 0);
    for (let i = 0; i < names.length; i++) {
      const key = names[i]!;
      const item = from[key];
      const isOwnMethod =
        typeof item === 'function' && methods !== undefined && methods.length < caps.names;
      if (isOwnMethod && mayBeCallable(key)) {
        methods.push(key);
        copy ??= copyFirst(from, names, i);
        continue;
      }
      const wire = this.value(item, depth);
      if (wire !== item) copy ??= copyFirst(from, names, i);
      if (copy) copy[key] = wire;
    }
    return copy ?? (value as Record<string, Wire>);
  }

  private error(error: Error, depth: number): Wire {
    const { name, message, stack } = error;
    return tagged(Tag.error, text(name), text(message), text(stack), this.data(error, depth));
  }

  private reference(target: object, kind: Reference['kind']): Wire {
    const home = this.outgoing.theirs(target);
    if (home !== undefined) return tagged(Tag.yours, home);
    const { methods, getters } = kind === 'instance' ? shapeOf(target) : nothing;
    const named = (kind === 'instance' ? target.constructor : target) as
      | { name?: unknown }
      | undefined;
    const id = this.outgoing.keep(target);
    return tagged(Tag.mine, id, kind, text(named?.name), [...methods], [...getters]);
  }
}

const nothing: Shape = { methods: [], getters: [] };

/** The first values of an object under their names; without a prototype, so that `__proto__` is a name as any other. */
function copyFirst(
  from: Record<string, unknown>,
  names: readonly string[],
  count: number,
): Record<string, Wire> {
  const copy: Record<string, Wire> = Object.create(null);
  for (let i = 0; i < count; i++) copy[names[i]!] = from[names[i]!] as Wire;
  return copy;
}

function number(value: number): Wire {
  return tagged(Tag.number, is(value, -0) ? '-0' : String(value));
}

function bigint(value: bigint): Wire {
  const digits = value.toString();
  if (digits.length > caps.bigintDigits)
    throw new WireError(`a bigint has more than ${caps.bigintDigits} digits`);
  return tagged(Tag.bigint, digits);
}

function text(value: unknown): string {
  return typeof value === 'string' ? value.slice(0, caps.textBytes) : '';
}
