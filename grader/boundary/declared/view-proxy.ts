// A proxy must report the real value of every frozen property of its target, but these proxies
// return converted values. Their target is therefore a "shadow" of the object that they stand for.
import { getShape } from '../shape.ts';
import { isObject } from './plain-values.ts';

export type Key = string | symbol;

/** How an object appears on the other side of the boundary. */
interface View {
  /** The fields for `console.log`, which looks behind a proxy. */
  readonly preview: object;
  read(name: Key): unknown;
  write(name: Key, value: unknown): boolean;
  listKeys(): Key[];
  /** Returns true for a member that's shown as an enumerable own property, even if it isn't one. */
  isExposed(name: Key): boolean;
}

const { defineProperty, deleteProperty, get, getOwnPropertyDescriptor } = Reflect;
const { isExtensible, ownKeys, preventExtensions, set } = Reflect;
const { create, getPrototypeOf, hasOwn, setPrototypeOf } = Object;
const { isArray } = Array;

/** Creates a proxy that shows `target` through `view`. Freezing one doesn't affect the other. */
export function createViewProxy(target: object, view: View): object {
  const shadow: object = isArray(target)
    ? [...target]
    : setPrototypeOf({ ...view.preview }, getPrototypeOf(target));
  /** The properties that were defined or locked through the proxy, which the shadow now holds. */
  const pinned: Record<Key, true> = create(null);

  function describe(name: Key, staysCurrent = false): PropertyDescriptor | undefined {
    if (pinned[name]) return getOwnPropertyDescriptor(shadow, name);
    const own = getOwnPropertyDescriptor(target, name);
    const enumerable = view.isExposed(name) || own?.enumerable;
    if (enumerable === undefined) return undefined;
    const configurable = !isArray(target) || name !== 'length';
    const isGetter = own ? own.get : getShape(target).getters.includes(name as string);
    return isGetter || staysCurrent
      ? {
          get: () => view.read(name),
          set: (value) => view.write(name, value),
          enumerable,
          configurable,
        }
      : { value: view.read(name), writable: true, enumerable, configurable };
  }

  function pin(name: Key, staysCurrent = false): void {
    const property = describe(name, staysCurrent);
    if (property) defineProperty(shadow, name, property);
    else deleteProperty(shadow, name);
    pinned[name] = true;
  }

  function listKeys(): Key[] {
    const names: Record<Key, true> = create(null);
    for (const name of [...view.listKeys(), ...ownKeys(pinned)]) {
      if (!pinned[name] || hasOwn(shadow, name)) names[name] = true;
    }
    return ownKeys(names);
  }

  const proxy: object = new Proxy(shadow, {
    get: (_, name, receiver) => (pinned[name] ? get(shadow, name, receiver) : view.read(name)),
    has: (_, name) => name in (pinned[name] ? shadow : target),
    ownKeys: listKeys,
    getOwnPropertyDescriptor: (_, name) => describe(name),
    set: (_, name, value, receiver) => {
      if (receiver !== proxy || pinned[name] || !isExtensible(shadow))
        return set(shadow, name, value, receiver);
      return view.write(name, value) && (!isArray(shadow) || set(shadow, name, value));
    },
    defineProperty: (_, name, property) => {
      pin(name);
      return defineProperty(shadow, name, property);
    },
    deleteProperty: (_, name) => deleteProperty(shadow, name) && deleteProperty(target, name),
    preventExtensions: () => {
      // A provided object may still change its own fields, such as a store's revision.
      for (const name of [...ownKeys(shadow), ...listKeys()])
        pin(name, view.isExposed(name) && !isObject(getOwnPropertyDescriptor(target, name)?.value));
      return preventExtensions(shadow);
    },
  });
  return proxy;
}
