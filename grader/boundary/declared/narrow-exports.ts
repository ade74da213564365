// Tests compare results field by field, but a learner may return a class instance or add extra
// fields and still satisfy the type. Narrowing removes those differences, using the types that the
// exercise's stub declares. Data is copied. Functions and "live" objects (those with methods) are
// proxied, so that what passes through them is narrowed too. The direction is `out` for a value
// that leaves the learner's file, and `in` for one that enters it.
import { getProxyShape, isRemoteProxy, registerProxy } from '../shape.ts';
import {
  type DataType,
  type DeclaredExports,
  type DeclaredType,
  type Direction,
  type FunctionType,
  type LiveType,
  opposite,
} from './declared-type.ts';
import {
  chooseMember,
  type Fields,
  hasNothingToNarrow,
  isLiteral,
  isObject,
  isOfType,
  mapFields,
  mapItems,
  mapList,
} from './plain-values.ts';
import { createViewProxy, type Key } from './view-proxy.ts';

const { apply, construct, get, ownKeys, set } = Reflect;
const { create, hasOwn, is } = Object;
const { bind } = Function.prototype;
const { isArray } = Array;

type Method = () => unknown;

/**
 * Wraps a learner file's exports so that each value of a course type leaves the file as an object
 * literal with only the fields that the stub declares. Calls within the file aren't affected. A
 * value that doesn't match its type passes through unchanged, so that a failure shows all of it.
 */
export function narrowExports<T extends object>(exported: T, types: DeclaredExports): T {
  const narrower = new Narrower();
  return new Proxy(exported, {
    get: (_, name) => narrower.convert(get(exported, name), lookUpType(types, name) ?? null, 'out'),
  });
}

/**
 * The type of a method that neither takes nor returns course types. It's still wrapped, because it
 * needs the right `this`.
 */
export const anyMethod: FunctionType = { kind: 'function', parameters: [], result: null };

export class Narrower {
  /** Maps each copy or proxy to its original, which is restored when the value comes back. */
  private readonly originals = { out: new WeakMap<object, object>(), in: new WeakMap() };
  private readonly proxies = new WeakMap<FunctionType | LiveType, WeakMap<object, object>>();
  /**
   * Undeclared fields that were passed into the file, keyed by `<type id> <name>`. They belong to
   * the caller, who may need them back.
   */
  private readonly callersFields: Record<string, true> = create(null);

  convert(value: unknown, type: DeclaredType, direction: Direction): unknown {
    if (!isObject(value)) return value;
    const original = this.originals[opposite[direction]].get(value);
    if (original) return original;
    switch (type?.kind) {
      case undefined:
        return value;
      case 'data':
        if (hasNothingToNarrow(value, type) || !isOfType(value, type)) return value;
        return direction === 'out' ? this.narrow(value, type) : this.receive(value, type);
      case 'union':
        return this.convert(value, chooseMember(value, type), direction);
      case 'function':
      case 'live':
        return this.getProxy(value, type, direction);
      default:
        return mapItems(value, type!.kind, (item) => this.convert(item, type!.item, direction));
    }
  }

  /** Copies a value without its undeclared fields. Returns the value itself if nothing changes. */
  private narrow(value: Fields, type: DataType): Fields {
    const copy: Fields = {};
    let hasExtras = !isLiteral(value);
    let differs = false;
    for (const name in value) {
      if (hasOwn(type.fields, name)) differs = this.copyField(value, copy, name, type) || differs;
      else if (type.isRequest || this.callersFields[`${type.id} ${name}`]) copy[name] = value[name];
      else hasExtras = true;
    }
    // The loop above doesn't see class getters.
    for (const name in type.fields) {
      if (!hasOwn(copy, name) && name in value) {
        this.copyField(value, copy, name, type);
        differs = true;
      }
    }
    if (hasExtras && type.goesBothWays) this.rememberOriginal(copy, value);
    return hasExtras || differs ? copy : value;
  }

  /** Copies one field. Returns true if the copy differs from the original. */
  private copyField(value: Fields, copy: Fields, name: string, { fields }: DataType): boolean {
    const item = value[name];
    if (item === undefined && fields[name]!.isOptional) return true;
    copy[name] = this.convert(item, fields[name]!.type, 'out');
    return !is(copy[name], item);
  }

  /** Registers the copy as a proxy, so that it's recognized when it's sent back to the sandbox. */
  private rememberOriginal(copy: object, original: object): void {
    this.originals.out.set(copy, original);
    registerProxy(copy, { methods: [], getters: [] });
  }

  private receive(value: Fields, { id, fields }: DataType): Fields {
    return mapFields(value, (item, name) => {
      if (hasOwn(fields, name)) return this.convert(item, fields[name]!.type, 'in');
      this.callersFields[`${id} ${name}`] = true;
      return item;
    });
  }

  /** Returns the same proxy each time for a value, so that it can be compared and used as a key. */
  private getProxy(value: object, type: FunctionType | LiveType, direction: Direction): object {
    if ((typeof value === 'function') !== (type.kind === 'function')) return value;
    if (!this.proxies.has(type)) this.proxies.set(type, new WeakMap());
    const cache = this.proxies.get(type)!;
    if (cache.has(value)) return cache.get(value)!;
    const proxy =
      type.kind === 'function'
        ? this.wrapFunction(value as Method, type, direction)
        : this.wrapObject(value, type, direction);
    cache.set(value, proxy);
    this.originals[direction].set(proxy, value);
    if (isRemoteProxy(value)) registerProxy(proxy, getProxyShape(value));
    return proxy;
  }

  private wrapFunction(target: Method, type: FunctionType, direction: Direction): object {
    const convertArgs = (args: unknown[]) =>
      mapList(args, (arg, i) => this.convert(arg, type.parameters[i] ?? null, opposite[direction]));
    const unwrapThis = (self: object) =>
      this.originals.out.get(self) ?? this.originals.in.get(self) ?? self;
    const proxy: object = new Proxy(target, {
      apply: (_, self, args) =>
        this.convert(apply(target, unwrapThis(self), convertArgs(args)), type.result, direction),
      construct: (_, args, subclass) => {
        const instance = construct(
          target,
          convertArgs(args),
          subclass === proxy ? target : subclass,
        );
        return subclass === proxy
          ? (this.convert(instance, type.result, direction) as object)
          : instance;
      },
    });
    return proxy;
  }

  /**
   * An object that the course provides behaves like an object literal of arrow functions.
   * `const { now } = clock` and `{ ...client }` then work the same on a suite's fake, the cluster's
   * real object and an instance of another exercise's class.
   */
  private wrapObject(target: object, type: LiveType, direction: Direction): object {
    const { members, isProvided = false } = type;
    /** What the file last read or wrote, so that a property keeps its identity. */
    const seen: Record<Key, { original: unknown; converted: unknown }> = create(null);
    // The channel hides the methods of a suite's object, so `{ ...handler }` would lose them.
    const exposesMembers = isProvided || (direction === 'in' && isRemoteProxy(target));
    const isExposed = (name: Key) => exposesMembers && hasOwn(members, name) && name in target;
    const isShown = (name: Key) => direction === 'in' || isArray(target) || hasOwn(members, name);
    return createViewProxy(target, {
      preview: direction === 'in' ? target : {},
      isExposed,
      listKeys: () => [...ownKeys(target).filter(isShown), ...ownKeys(members).filter(isExposed)],
      read: (name) => {
        const original = get(target, name);
        if (direction === 'out') return this.convertMember(target, name, original, type, 'out');
        if (!seen[name] || seen[name].original !== original)
          seen[name] = {
            original,
            converted: this.convertMember(target, name, original, type, 'in'),
          };
        return seen[name].converted;
      },
      write: (name, converted) => {
        seen[name] = { original: this.convert(converted, null, opposite[direction]), converted };
        return set(target, name, seen[name].original);
      },
    });
  }

  private convertMember(
    owner: object,
    name: Key,
    value: unknown,
    type: LiveType,
    to: Direction,
  ): unknown {
    if (isArray(owner))
      return this.convert(value, name in Array.prototype ? null : (type.item ?? null), to);
    const declared = lookUpType(type.members, name) ?? null;
    if (typeof value !== 'function' || name === 'constructor')
      return this.convert(value, declared, to);
    if (!type.isProvided) return this.convert(value, declared ?? anyMethod, to);
    return name in Object.prototype
      ? value
      : apply(bind, this.convert(value, declared, to), [owner]);
  }
}

export function lookUpType(
  types: DeclaredExports,
  name: string | symbol,
): DeclaredType | undefined {
  return hasOwn(types, name) ? types[name as string] : undefined;
}
