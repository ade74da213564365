import type { DeclaredType, Direction, LiveType } from './declared-type.ts';

type Key = string | symbol;
type Convert = (value: unknown, type: DeclaredType, direction: Direction) => unknown;

const { apply, defineProperty, deleteProperty, get, getOwnPropertyDescriptor } = Reflect;
const { isExtensible, ownKeys, preventExtensions, set } = Reflect;
const { assign, create, getPrototypeOf, hasOwn } = Object;
const { bind } = Function.prototype;

/**
 * Wraps an object that the course provides to a learner's file, so that it behaves like an object
 * literal of arrow functions. `const { now } = clock` and `{ ...client }` then work the same on a
 * suite's fake, the cluster's real object and an instance of another exercise's class.
 */
export function wrapProvidedObject(
  target: object,
  { members }: LiveType,
  convert: Convert,
): object {
  const methods: Record<Key, { original: unknown; bound: unknown }> = create(null);
  const isMember = (name: Key) => hasOwn(members, name) && name in target;

  function read(name: Key): unknown {
    const value = get(target, name);
    const method = methods[name];
    if (method && method.original === value) return method.bound;
    const converted = convert(value, hasOwn(members, name) ? members[name as string]! : null, 'in');
    if (typeof value !== 'function' || name in Object.prototype) return converted;
    methods[name] = { original: value, bound: apply(bind, converted, [target]) };
    return methods[name].bound;
  }

  function describe(name: Key): PropertyDescriptor | undefined {
    const enumerable = isMember(name) || getOwnPropertyDescriptor(target, name)?.enumerable;
    if (enumerable === undefined) return undefined;
    return { value: read(name), enumerable, writable: true, configurable: true };
  }

  const listKeys = () => [
    ...ownKeys(target),
    ...ownKeys(members).filter((name) => isMember(name) && !hasOwn(target, name)),
  ];

  // A frozen proxy must report the real properties of the object behind it, so that's a copy.
  const copy: object = assign(create(getPrototypeOf(target)), target);
  const proxy: object = new Proxy(copy, {
    get: (_, name) => read(name),
    has: (_, name) => name in target,
    set: (_, name, value, receiver) =>
      receiver === proxy && isExtensible(copy)
        ? set(target, name, convert(value, null, 'out'))
        : set(copy, name, value, receiver),
    defineProperty: (_, name, property) =>
      defineProperty(copy, name, property) &&
      (!isExtensible(copy) || defineProperty(target, name, property)),
    deleteProperty: (_, name) => deleteProperty(copy, name) && deleteProperty(target, name),
    ownKeys: () => (isExtensible(copy) ? listKeys() : ownKeys(copy)),
    getOwnPropertyDescriptor: (_, name) => {
      const own = getOwnPropertyDescriptor(copy, name);
      return isExtensible(copy) && own?.configurable !== false ? describe(name) : own;
    },
    preventExtensions: () => {
      for (const name of listKeys())
        defineProperty(copy, name, {
          get: () => read(name),
          enumerable: describe(name)!.enumerable!,
        });
      return preventExtensions(copy);
    },
  });
  return proxy;
}
