// Under the grader, values are serialized on their way into and out of a learner's file, so a file
// can modify what it has received or returned, and still pass. In a cluster, the file shares a
// process with its callers. This module gives it the same boundary there: data is copied and
// narrowed, while functions and objects with methods stay where they are, behind a wrapper.
import {
  type DeclaredExports,
  type DeclaredType,
  type Direction,
  type FunctionType,
  opposite,
} from '../declared/declared-type.ts';
import { anyMethod, lookUpType, Narrower } from '../declared/narrow-exports.ts';
import { isObject } from '../declared/plain-values.ts';
import { applyAndReword } from '../errors.ts';
import { getShape } from '../shape.ts';
import type { CopyGroup, Data } from './lazy-copy.ts';
import { Transfer, type Wrap } from './transfer.ts';

const { apply, construct, defineProperty, deleteProperty, getOwnPropertyDescriptor } = Reflect;
const { isArray } = Array;
/** A call to the course adds no frame, which could push the learner's line off a stack trace. */
const invoke: Record<Direction, typeof applyAndReword> = { in: apply, out: applyAndReword };

type Callable = (...args: unknown[]) => unknown;

interface Wrapped {
  readonly wrapper: object;
  readonly type: DeclaredType;
  /** The copies of the object's data fields. */
  readonly fields: CopyGroup;
}

/**
 * Wraps a learner file's exports so that its callers never see the changes that it makes to a
 * value. That includes whatever passes through the methods and callbacks that they exchange.
 */
export function passByValue<T extends object>(exported: T, types: DeclaredExports): T {
  const boundary = new Boundary();
  const wrapped = Object.entries(exported).map(([name, value]) => [
    name,
    boundary.pass(value, lookUpType(types, name) ?? null, 'out'),
  ]);
  return Object.fromEntries(wrapped);
}

class Boundary {
  private readonly narrower = new Narrower();
  private readonly wrapped = {
    in: new WeakMap<object, Wrapped[]>(),
    out: new WeakMap<object, Wrapped[]>(),
  };
  /** Maps each wrapper to its original, which is restored when the wrapper comes back. */
  private readonly originals = { in: new WeakMap<object, object>(), out: new WeakMap() };
  private readonly wrapUntyped: Wrap = (target, direction) => this.wrap(target, null, direction);

  pass(value: unknown, type: DeclaredType, direction: Direction): unknown {
    if (!isObject(value)) return value;
    // Most results are those of a watch that has no new events.
    if (isArray(value) && value.length === 0) return [];
    return this.convert(value, type, new Transfer(direction, this.wrapUntyped));
  }

  /** Narrowing happens on the caller's side of the copy, because lazy copies are slower to scan. */
  private convert(value: unknown, type: DeclaredType, transfer: Transfer): unknown {
    if (!type || !isObject(value)) return transfer.copy(value);
    if (type.kind === 'live' && isArray(value))
      return value.map((item) => this.convert(item, type.item ?? null, transfer));
    if (type.kind === 'live' || type.kind === 'function')
      return this.wrap(value, type, transfer.direction);
    return transfer.direction === 'in'
      ? transfer.copy(this.narrower.convert(value, type, 'in'))
      : this.narrower.convert(transfer.copy(value), type, 'out');
  }

  /** Reuses a wrapper until the file modifies it. */
  private wrap(target: object, type: DeclaredType, direction: Direction): object {
    const original = this.originals[opposite[direction]].get(target);
    if (original) return original;
    const wrapped = this.wrapped[direction].get(target) ?? [];
    const cached = wrapped.find((each) => each.type === type && !each.fields.isModified);
    if (cached) return cached.wrapper;
    const fields = new Transfer(direction, this.wrapUntyped);
    const wrapper =
      typeof target === 'function'
        ? this.wrapFunction(target as Callable, toFunctionType(type), direction)
        : this.wrapObject(target as Data, type?.kind === 'live' ? type.members : {}, fields);
    const others = wrapped.filter((each) => each.type !== type);
    this.wrapped[direction].set(target, [...others, { wrapper, type, fields }]);
    this.originals[direction].set(wrapper, target);
    return wrapper;
  }

  private wrapFunction(target: Callable, type: FunctionType, direction: Direction): Callable {
    const boundary = this;
    function wrapper(...args: unknown[]): unknown {
      boundary.passArguments(args, type, opposite[direction]);
      const result = new.target
        ? applyAndReword(construct, undefined, [target, args])
        : invoke[direction](target, undefined, args);
      return boundary.pass(result, type.result, direction);
    }
    // As under the grader, a callback has no `prototype`, whose cycle would trap a deep freeze.
    return direction === 'in' ? (...args) => wrapper(...args) : wrapper;
  }

  private wrapObject(target: Data, members: DeclaredExports, fields: Transfer): object {
    const { direction } = fields;
    const wrapper: Data = {};
    const { methods, getters } = getShape(target);
    const read = (name: string) => invoke[direction](() => target[name], undefined, []);
    const declared = Object.keys(members).filter((name) => name in target);
    for (const name of new Set([...methods, ...getters, ...Object.keys(target), ...declared])) {
      const type = lookUpType(members, name) ?? null;
      const own = getOwnPropertyDescriptor(target, name);
      if (own ? typeof own.value === 'function' : methods.includes(name))
        wrapper[name] = this.wrapMethod(target, name, toFunctionType(type), direction);
      else if (direction === 'in' && own && !own.get)
        defineGetter(wrapper, name, this.readField(target, name, type, fields));
      else defineGetter(wrapper, name, () => this.pass(read(name), type, direction));
    }
    return direction === 'in' ? trackWrites(wrapper, fields) : wrapper;
  }

  /** The file keeps its copy of a field, with its changes, until the field gets a new value. */
  private readField(target: Data, name: string, type: DeclaredType, fields: Transfer): Callable {
    let [value, copy]: unknown[] = [];
    return () => {
      if (value !== target[name]) {
        value = target[name];
        copy = this.convert(value, type, fields);
      }
      return copy;
    };
  }

  private wrapMethod(
    target: Data,
    name: string,
    type: FunctionType,
    direction: Direction,
  ): Callable {
    const argumentDirection = opposite[direction];
    return (...args) => {
      this.passArguments(args, type, argumentDirection);
      const result = invoke[direction](target[name] as Callable, target, args);
      return this.pass(result, type.result, direction);
    };
  }

  private passArguments(args: unknown[], { parameters }: FunctionType, direction: Direction): void {
    let transfer: Transfer | undefined;
    for (let i = 0; i < args.length; i++) {
      if (!isObject(args[i])) continue;
      transfer ??= new Transfer(direction, this.wrapUntyped);
      args[i] = this.convert(args[i], parameters[i] ?? null, transfer);
    }
  }
}

function toFunctionType(type: DeclaredType): FunctionType {
  return type?.kind === 'function' ? type : anyMethod;
}

/** An assignment replaces the getter with the assigned value, or its result if it's sealed. */
function defineGetter(wrapper: object, name: string, read: () => unknown): void {
  let get = read;
  function set(this: object, value: unknown) {
    const property = { value, writable: true, enumerable: true, configurable: true };
    if (!defineProperty(this, name, property)) get = () => value;
  }
  defineProperty(wrapper, name, { get: () => get(), set, enumerable: true, configurable: true });
}

function trackWrites(wrapper: object, group: CopyGroup): object {
  return new Proxy(wrapper, {
    defineProperty(_, name, property) {
      group.isModified = true;
      return defineProperty(wrapper, name, property);
    },
    deleteProperty(_, name) {
      group.isModified = true;
      return deleteProperty(wrapper, name);
    },
  });
}
