import { mayBeCallable } from './may-be-callable.ts';
import type { Target } from './protocol.ts';
import { type RemoteHandle, remoteHandleKey, type Sender } from './remote.ts';
import { registerProxy } from './shape.ts';
import type { Reference } from './wire.ts';

/** Returns an instance's name in the call log: `store` for a Store. */
export function formatInstanceLabel(className: string): string {
  const name = className.slice(0, 60);
  return name ? name[0]!.toLowerCase() + name.slice(1) : 'it';
}

/**
 * Creates a proxy that forwards calls, reads and writes to an instance of a learner's class in the
 * sandbox.
 */
export function createInstanceProxy(
  { id, name, methods, getters }: Reference,
  sender: Sender,
): object {
  const instance = new RemoteInstance({ ref: id }, formatInstanceLabel(name), methods, sender);
  const proxy = new Proxy(
    {},
    {
      get: (_, key) => instance.get(key),
      set: (_, key, value) => instance.set(key, value),
      has: (_, key) => typeof key === 'string' && instance.methods.has(key),
    },
  );
  registerProxy(proxy, { methods: [...instance.methods], getters: getters.filter(mayBeCallable) });
  return proxy;
}

class RemoteInstance {
  readonly methods: ReadonlySet<string>;
  private readonly boundMethods = new Map<string, unknown>();
  private readonly handle: RemoteHandle;

  constructor(
    private readonly on: Target,
    private readonly label: string,
    methods: readonly string[],
    private readonly sender: Sender,
  ) {
    this.methods = new Set(methods.filter(mayBeCallable));
    this.handle = { on, label, sender };
  }

  get(key: string | symbol): unknown {
    if (key === remoteHandleKey) return this.handle;
    if (typeof key === 'symbol' || !mayBeCallable(key)) return undefined;
    const label = `${this.label}.${key}`;
    if (!this.methods.has(key)) return this.sender.send({ op: 'read', on: this.on, key }, label);
    if (!this.boundMethods.has(key))
      this.boundMethods.set(key, createRemoteFunction(this.on, key, label, this.sender));
    return this.boundMethods.get(key);
  }

  set(key: string | symbol, value: unknown): boolean {
    if (typeof key === 'symbol') return false;
    const wire = this.sender.encode(value);
    this.sender.send({ op: 'write', on: this.on, key, value: wire }, `${this.label}.${key} =`);
    return true;
  }
}

/**
 * Creates a function that calls the target's method in the sandbox, or the target itself if
 * `method` is null.
 */
export function createRemoteFunction(
  on: Target,
  method: string | null,
  label: string,
  sender: Sender,
): (...args: unknown[]) => unknown {
  return (...args) => sender.send({ op: 'call', on, method, args: sender.encode(args) }, label);
}
