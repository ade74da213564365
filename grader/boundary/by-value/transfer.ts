import type { Direction } from '../declared/declared-type.ts';
import { isObject } from '../declared/plain-values.ts';
import { getShape } from '../shape.ts';
import { type CopyGroup, copyShallow, type Data, findLazyCopy, LazyCopy } from './lazy-copy.ts';

// Reading a global is slow in a sandbox's realm.
const { getPrototypeOf, keys, prototype: objectPrototype } = Object;
const { isArray } = Array;
const MapClass = Map;

/** Wraps a function or an object with methods, which can't be copied. */
export type Wrap = (target: object, direction: Direction) => object;

/**
 * Copies one call's arguments or one result. As under the grader, an object that appears twice in
 * them stays one object.
 */
export class Transfer implements CopyGroup {
  isModified = false;
  private copies: Map<unknown, object> | undefined;

  constructor(
    readonly direction: Direction,
    private readonly wrap: Wrap,
  ) {}

  copy(value: unknown): unknown {
    if (typeof value === 'function') return this.wrap(value, this.direction);
    if (typeof value !== 'object' || value === null) return value;
    const lazy = this.direction === 'out' ? findLazyCopy(value) : undefined;
    if (lazy) return lazy.group.isModified ? this.copyModified(lazy) : lazy.original;
    return this.copies?.get(value) ?? this.copyObject(value);
  }

  findCopy(value: unknown): object | undefined {
    return this.copies?.get(value);
  }

  private remember<Copy extends object>(value: object, copy: Copy): Copy {
    this.copies ??= new MapClass();
    this.copies.set(value, copy);
    return copy;
  }

  private copyObject(value: object): object {
    const isOutput = this.direction === 'out';
    if (isArray(value)) return isOutput && value.length === 0 ? [] : this.copyData(value);
    if (getPrototypeOf(value) !== objectPrototype) return this.copyInstance(value);
    const contents = scanFields(value);
    if (contents === 'methods') return this.remember(value, this.wrap(value, this.direction));
    // An output without children can't be part of a cycle, so there's no need to remember it.
    return isOutput && contents === 'primitives' ? { ...value } : this.copyData(value);
  }

  /** What leaves a file is copied right away, because the file may modify it at any time. */
  private copyData(value: object): object {
    if (this.direction === 'in') return this.remember(value, new LazyCopy(value, this).proxy);
    return this.copyChildren(this.remember(value, copyShallow(value)));
  }

  /** Copies an input that's coming back. The parts that the file never read are still shared. */
  private copyModified({ proxy, fields, sharesChildren, group }: LazyCopy): object {
    const existing = this.findCopy(proxy);
    if (existing) return existing;
    const copy = this.remember(proxy, copyShallow(fields));
    if (!sharesChildren) return this.copyChildren(copy);
    for (const key of keys(copy)) {
      const child = group.findCopy(copy[key]);
      if (child) copy[key] = this.copy(child);
    }
    return copy;
  }

  private copyChildren(copy: Data): Data {
    if (isArray(copy)) {
      for (let i = 0; i < copy.length; i++) copy[i] = this.copy(copy[i]);
    } else {
      for (const key in copy) {
        if (isObject(copy[key])) copy[key] = this.copy(copy[key]);
      }
    }
    return copy;
  }

  private copyInstance(value: object): object {
    // A copy of an error would lose the stack, which says whose file threw it.
    if (value instanceof Error) return value;
    const builtIn = this.copyBuiltIn(value);
    if (builtIn) {
      // A write to one of these can't be detected, so assume that there will be one.
      this.isModified = true;
      return this.remember(value, builtIn);
    }
    const { methods, getters } = getShape(value);
    const isLive = methods.length + getters.length > 0 || scanFields(value) === 'methods';
    return isLive ? this.remember(value, this.wrap(value, this.direction)) : this.copyData(value);
  }

  private copyBuiltIn(value: object): object | undefined {
    if (value instanceof Map)
      return new Map(Array.from(value, ([key, item]) => [this.copy(key), this.copy(item)]));
    if (value instanceof Set) return new Set(Array.from(value, (item) => this.copy(item)));
    return value instanceof Date || ArrayBuffer.isView(value) ? structuredClone(value) : undefined;
  }
}

function scanFields(value: object): 'methods' | 'objects' | 'primitives' {
  let hasObjects = false;
  for (const key in value) {
    const field = (value as Data)[key];
    if (typeof field === 'function') return 'methods';
    hasObjects ||= typeof field === 'object';
  }
  return hasObjects ? 'objects' : 'primitives';
}
