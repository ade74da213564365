/** Intercepts calls to one function. `run` performs the actual call. */
export type Observer = (args: readonly unknown[], run: () => unknown) => unknown;

/**
 * Provides the observers for a file's calls. Names are paths, such as `computePodActions`,
 * `MvccStore.write` or `MvccStore.write.put`.
 */
export interface Observers {
  observerOf(name: string): Observer;
  /** Returns whether to also observe the methods of this call's result. */
  followsResult(name: string): boolean;
}

/**
 * An informer reports its results by calling the handlers passed to this method, so they're
 * observed too.
 */
const addHandlerSuffix = '.addEventHandler';

type Callable = (...args: unknown[]) => unknown;

/**
 * Wraps a file's exports so that every call from outside goes through an observer. Calls within the
 * file aren't observed.
 */
export function watchCalls(
  exported: Readonly<Record<string, unknown>>,
  observers: Observers,
): Record<string, unknown> {
  const watcher = new CallWatcher(observers);
  return Object.fromEntries(
    Object.entries(exported).map(([name, value]) => [name, watcher.watchExport(name, value)]),
  );
}

class CallWatcher {
  readonly #observers: Observers;
  /**
   * Maps proxies to their targets. The file must get its own objects back unwrapped, because
   * private fields don't work through a proxy.
   */
  readonly #originals = new WeakMap<object, object>();

  constructor(observers: Observers) {
    this.#observers = observers;
  }

  watchExport(name: string, value: unknown): unknown {
    if (typeof value !== 'function') return value;
    const call = this.#watchFunction(name, value as Callable);
    return new Proxy(value, {
      apply: (_, __, args) => call(...args),
      construct: (_, args) =>
        this.#watchObject(name, Reflect.construct(value, this.#unwrap(args))) as object,
    });
  }

  #watchFunction(name: string, target: Callable): Callable {
    const observe = this.#observers.observerOf(name);
    const takesHandler = name.endsWith(addHandlerSuffix);
    return (...args) => {
      const actualArgs = takesHandler ? [this.#watchObject(name, args[0])] : this.#unwrap(args);
      const result = observe(args, () => target(...actualArgs));
      return this.#observers.followsResult(name) ? this.#watchObject(name, result) : result;
    };
  }

  /** Frozen objects aren't wrapped, because a proxy isn't allowed to replace their methods. */
  #watchObject(name: string, target: unknown): unknown {
    if (typeof target !== 'object' || target === null || Object.isFrozen(target)) return target;
    const methods = new Map<string | symbol, Callable>();
    const proxy = new Proxy(target, {
      get: (_, member) => {
        const watched = methods.get(member);
        if (watched) return watched;
        const value: unknown = Reflect.get(target, member);
        if (typeof value !== 'function' || typeof member !== 'string' || member === 'constructor')
          return value;
        // Look the method up on every call, because the field may be reassigned.
        const method: Callable = (...args) =>
          Reflect.apply(Reflect.get(target, member), target, args);
        methods.set(member, this.#watchFunction(`${name}.${member}`, method));
        return methods.get(member);
      },
      set: (_, member, value) => Reflect.set(target, member, value),
    });
    this.#originals.set(proxy, target);
    return proxy;
  }

  #unwrap(args: readonly unknown[]): unknown[] {
    return args.map((arg) => this.#originals.get(arg as object) ?? arg);
  }
}
