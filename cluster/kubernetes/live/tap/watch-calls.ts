/** Stands between a caller and one function of a file. `run` makes the call. */
export type Observer = (args: readonly unknown[], run: () => unknown) => unknown;

/** Who observes the calls of a file. Names are paths: `computePodActions`, `MvccStore.write`, `MvccStore.write.put`. */
export interface Observers {
  observerOf(name: string): Observer;
  /** Whether the methods of what this call gives are wanted, too. */
  followsResult(name: string): boolean;
}

/** An informer answers by calling the handlers that this method was given. */
const takesHandler = '.addEventHandler';

type Callable = (...args: unknown[]) => unknown;

/** The same exports, of which each call from outside passes an observer. Calls inside the file do not. */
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
  /** The file gets its own objects back as they were: private fields do not work through a proxy. */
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
    const isHandedIn = name.endsWith(takesHandler);
    return (...args) => {
      const given = isHandedIn ? [this.#watchObject(name, args[0])] : this.#unwrap(args);
      const result = observe(args, () => target(...given));
      return this.#observers.followsResult(name) ? this.#watchObject(name, result) : result;
    };
  }

  /** A proxy of a frozen object could only give the methods that the object holds. */
  #watchObject(name: string, target: unknown): unknown {
    if (typeof target !== 'object' || target === null || Object.isFrozen(target)) return target;
    const methods = new Map<string, Callable>();
    const proxy = new Proxy(target, {
      get: (_, member) => {
        const value: unknown = Reflect.get(target, member);
        if (typeof value !== 'function' || typeof member !== 'string' || member === 'constructor')
          return value;
        // Looked up at each call, because a field can get another function.
        const method: Callable = (...args) =>
          Reflect.apply(Reflect.get(target, member), target, args);
        if (!methods.has(member))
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
