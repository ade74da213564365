// This file is copied into a workspace and runs in the sandbox, so it can't import anything.

type Fields = Record<PropertyKey, unknown>;
type Direction = 'in' | 'out';

/**
 * Wraps a solution so that it computes the same results, but destroys all the data that it shares
 * with its callers. It destroys an input at once, and an output during its next call.
 */
export function scribbleOn<T extends object>(solution: T): T {
  return new Scribbler().pass({ ...solution }, 'out') as T;
}

class Scribbler {
  readonly #outputs: unknown[] = [];
  readonly #proxies = { in: new WeakMap<object, object>(), out: new WeakMap<object, object>() };
  readonly #targets = { in: new WeakMap<object, object>(), out: new WeakMap<object, object>() };

  pass(value: unknown, direction: Direction): unknown {
    const copy = this.#copy(value, direction, new Map());
    if (direction === 'in') destroy(value);
    return copy;
  }

  #copy(value: unknown, direction: Direction, copies: Map<unknown, unknown>): unknown {
    if (Object(value) !== value || value instanceof Error) return value;
    if (value instanceof Uint8Array) return value.slice();
    if (!isData(value)) return this.#getProxy(value as object, direction);
    const copyItem = (item: unknown) => this.#copy(item, direction, copies);
    if (!copies.has(value)) copies.set(value, mapData(value, copyItem));
    return copies.get(value);
  }

  #getProxy(target: object, direction: Direction): object {
    const known =
      this.#targets[direction === 'in' ? 'out' : 'in'].get(target) ??
      this.#proxies[direction].get(target);
    if (known) return known;
    const proxy = this.#createProxy(target, direction);
    this.#proxies[direction].set(target, proxy);
    this.#targets[direction].set(proxy, target);
    return proxy;
  }

  #createProxy(target: object, direction: Direction): object {
    const fields = new WeakMap<object, unknown>();
    const call = (args: unknown[], run: (args: unknown[]) => unknown) => {
      if (direction === 'in') return this.pass(run(this.#output(args) as unknown[]), 'in');
      destroy(this.#outputs.splice(0));
      return this.#output(run(this.pass(args, 'in') as unknown[]));
    };
    return new Proxy(target, {
      apply: (fn, self, args) =>
        call(args, (copies) =>
          Reflect.apply(fn as () => unknown, this.#targets[direction].get(self), copies),
        ),
      construct: (type, args) =>
        call(args, (copies) => Reflect.construct(type as () => unknown, copies)) as object,
      get: (_, name) => {
        const value = (target as Fields)[name];
        if (Object(value) !== value || name === 'prototype') return value;
        if (direction === 'out') return this.#output(value);
        // A field can only be read once before it's destroyed.
        if (!fields.has(value as object)) fields.set(value as object, this.pass(value, 'in'));
        return fields.get(value as object);
      },
    });
  }

  #output(value: unknown): unknown {
    const copy = this.pass(value, 'out');
    this.#outputs.push(copy);
    return copy;
  }
}

function isData(value: unknown): value is object {
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) return true;
  if (typeof value !== 'object' || value === null) return false;
  const isLiteral = [Object.prototype, null].includes(Object.getPrototypeOf(value));
  const isLive = ({ get, value: field }: PropertyDescriptor) => get || typeof field === 'function';
  return isLiteral && !Object.values(Object.getOwnPropertyDescriptors(value)).some(isLive);
}

function mapData(data: object, map: (item: unknown) => unknown): object {
  if (Array.isArray(data)) return data.map(map);
  if (data instanceof Set) return new Set([...data].map(map));
  if (data instanceof Map) return new Map([...data].map(([key, item]) => [key, map(item)]));
  return Object.fromEntries(Object.entries(data).map(([key, item]) => [key, map(item)]));
}

function destroy(value: unknown): void {
  if (value instanceof Uint8Array) value.fill(0);
  if (!isData(value)) return;
  mapData(value, destroy);
  if (value instanceof Map || value instanceof Set) {
    value.clear();
  } else if (Array.isArray(value)) {
    value.splice(0, value.length, 'scribbled');
  } else {
    for (const key of Object.keys(value)) (value as Fields)[key] = 'scribbled';
  }
}
