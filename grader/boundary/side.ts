import { type DecodeHooks, decode } from './decode.ts';
import { type EncodeHooks, encode } from './encode.ts';
import { rebuildError } from './errors.ts';
import { getShape, hasMethod, registerProxy } from './shape.ts';
import { type Reference, type Wire, WireError, wireLimits } from './wire.ts';

/** Tells a Side how to reach objects on the other side, and what may cross. */
export interface SideOptions {
  call(ref: number, method: string | null, args: unknown[]): unknown;
  read(ref: number, key: string): unknown;
  /**
   * Creates a proxy for an instance that lives on the other side. Only the trusted side receives
   * these.
   */
  createInstanceProxy(reference: Reference): object;
  /**
   * Returns true for an object that stays on this side and is called remotely instead of being
   * copied.
   */
  isPassedByReference(target: object): boolean;
  /** Returns false for a property that must never hold a function on this side. */
  mayBeCallable(key: string): boolean;
  /** Called for each error from the other side, with its remote stack. */
  onError?(error: Error, stack: string): void;
}

/**
 * One side of the sandbox boundary. The grader (the trusted side) and the learner's sandbox each
 * have one. It encodes and decodes values. A local function or object with methods is sent with an
 * id, and the other side calls it through a proxy. This class tracks both: the local objects by id,
 * and the proxies for remote ones.
 */
export class Side implements EncodeHooks, DecodeHooks {
  private readonly localById = new Map<number, object>();
  private readonly localIds = new WeakMap<object, number>();
  private readonly proxyById = new Map<number, object>();
  private readonly proxyIds = new WeakMap<object, number>();

  constructor(private readonly options: SideOptions) {}

  encode(value: unknown): Wire {
    return encode(value, this);
  }

  /** Decodes `wire` in place. `text` is the frame that it arrived in. */
  decode(wire: Wire, text?: string): unknown {
    return decode(wire, this, text);
  }

  getRemoteId(target: object): number | undefined {
    return this.proxyIds.get(target);
  }

  isPassedByReference(target: object): boolean {
    return this.options.isPassedByReference(target);
  }

  mayBeCallable(key: string): boolean {
    return this.options.mayBeCallable(key);
  }

  register(target: object): number {
    let id = this.localIds.get(target);
    if (id === undefined) {
      id = this.localById.size + 1;
      if (id > wireLimits.nodes)
        throw new WireError('too many objects were passed in or out of the sandbox');
      this.localIds.set(target, id);
      this.localById.set(id, target);
    }
    return id;
  }

  getLocal(id: number): object {
    const target = this.localById.get(id);
    if (!target) throw new WireError(`no object has the id ${id}`);
    return target;
  }

  /**
   * Returns a function that calls the local function or method registered under `id`. Only
   * advertised methods are allowed, because a function's `constructor` would give access to
   * everything on this side. Throws WireError otherwise.
   */
  resolveCall(id: number, method: string | null): (args: unknown[]) => unknown {
    const target = this.getLocal(id) as Record<string, unknown>;
    const isAdvertised =
      typeof target !== 'function' && method !== null && hasMethod(target, method);
    if (typeof target === 'function' && method === null)
      return (args) => Reflect.apply(target, undefined, args);
    if (isAdvertised) return (args) => Reflect.apply(target[method] as () => unknown, target, args);
    throw new WireError(`no function is registered as ${id}.${method}`);
  }

  /**
   * Returns a function that reads an advertised getter of the object registered under `id`. Throws
   * WireError for any other property.
   */
  resolveGetter(id: number, key: string): () => unknown {
    const target = this.getLocal(id) as Record<string, unknown>;
    if (typeof target === 'function' || !getShape(target).getters.includes(key))
      throw new WireError(`no getter is registered as ${id}.${key}`);
    return () => target[key];
  }

  getProxy(reference: Reference): object {
    const cached = this.proxyById.get(reference.id);
    if (cached) return cached;
    if (this.proxyById.size > wireLimits.nodes)
      throw new WireError('too many objects were passed in or out of the sandbox');
    const proxy =
      reference.kind === 'function'
        ? this.createFunctionProxy(reference)
        : this.options.createInstanceProxy(reference);
    this.proxyById.set(reference.id, proxy);
    this.proxyIds.set(proxy, reference.id);
    return proxy;
  }

  withMethods(data: object, { id, methods, getters }: Reference): object {
    const pickCallable = (names: readonly string[]) =>
      names.filter((name) => this.mayBeCallable(name));
    const shape = { methods: pickCallable(methods), getters: pickCallable(getters) };
    for (const method of shape.methods)
      define(data, method, {
        value: (...args: unknown[]) => this.options.call(id, method, args),
        writable: true,
      });
    for (const key of shape.getters) define(data, key, { get: () => this.options.read(id, key) });
    registerProxy(data, shape);
    this.proxyIds.set(data, id);
    return data;
  }

  createError(
    name: string,
    message: string,
    stack: string,
    data: Record<string, unknown>,
    className: string,
  ): Error {
    const error = rebuildError(name, message, data, className);
    this.options.onError?.(error, stack);
    return error;
  }

  private createFunctionProxy({ id, name }: Reference): object {
    const call = (...args: unknown[]) => this.options.call(id, null, args);
    define(call, 'name', { value: name });
    return call;
  }
}

function define(target: object, key: string, property: PropertyDescriptor): void {
  Object.defineProperty(target, key, { configurable: true, ...property });
}
