import { mayBeCallable } from './may-be-callable.ts';
import { wireLimits } from './wire.ts';

/** The names of the methods and getters that an object inherits from its classes. */
export interface Shape {
  readonly methods: readonly string[];
  readonly getters: readonly string[];
}

const shapeCache = new WeakMap<object, Shape>();
const { getPrototypeOf, getOwnPropertyDescriptors } = Object;
const emptyShape: Shape = { methods: [], getters: [] };
const proxyShapes = new WeakMap<object, Shape>();

/**
 * Records a proxy's methods and getters. A proxy looks like a plain object, so they're needed to
 * pass it on to another sandbox.
 */
export function registerProxy(proxy: object, shape: Shape): void {
  proxyShapes.set(proxy, shape);
}

/** Returns whether an object is a proxy for one on the other side of the boundary. */
export function isRemoteProxy(target: object): boolean {
  return proxyShapes.has(target);
}

/** Returns a proxy's registered shape, or an empty shape for any other object. */
export function getProxyShape(target: object): Shape {
  return proxyShapes.get(target) ?? emptyShape;
}

/**
 * Returns the methods and getters on an object's prototype chain. For a plain object, returns its
 * registered proxy shape.
 */
export function getShape(target: object): Shape {
  const prototype = getPrototypeOf(target);
  if (prototype === null || prototype === Object.prototype) return getProxyShape(target);
  let shape = shapeCache.get(prototype);
  if (!shape) {
    shape = readShape(prototype);
    shapeCache.set(prototype, shape);
  }
  return shape;
}

/**
 * Returns whether `name` crosses the boundary as a method: it's either inherited or an own function
 * property.
 */
export function hasMethod(target: object, name: string): boolean {
  if (getShape(target).methods.includes(name)) return true;
  const own = mayBeCallable(name) ? Object.getOwnPropertyDescriptor(target, name) : undefined;
  return own?.enumerable === true && typeof own.value === 'function';
}

function readShape(prototype: object): Shape {
  const methods = new Set<string>();
  const getters = new Set<string>();
  const seen = new Set(['constructor']);
  let level: object | null = prototype;
  while (level && level !== Object.prototype) {
    for (const [name, property] of Object.entries(getOwnPropertyDescriptors(level))) {
      if (seen.has(name)) continue;
      seen.add(name);
      if (property.get) getters.add(name);
      else if (typeof property.value === 'function') methods.add(name);
    }
    level = getPrototypeOf(level);
  }
  const truncate = (names: Set<string>) => [...names].slice(0, wireLimits.names);
  return { methods: truncate(methods), getters: truncate(getters) };
}
