import { type RemoteHandle, remoteHandleKey, type Sender } from './remote.ts';
import { createRemoteFunction } from './remote-instance.ts';

/**
 * Creates the module that a suite imports in place of the graded file. Every export is a proxy that
 * calls into the sandbox.
 */
export function createRemoteModule(sender: Sender): object {
  const proxies = new Map<string, object>();
  const handler: ProxyHandler<object> = {
    get: (_, name) => {
      if (name === '__esModule') return true;
      // With a `then`, `await import()` would take the module for a promise.
      if (typeof name === 'symbol' || name === 'then') return undefined;
      if (!proxies.has(name)) proxies.set(name, createExportProxy(name, sender));
      return proxies.get(name);
    },
    has: () => true,
  };
  // esbuild's `import * as` keeps only a module's own properties and its prototype.
  return Object.create(new Proxy({}, handler));
}

function createExportProxy(name: string, sender: Sender): object {
  const on = { export: name };
  const handle: RemoteHandle = { on, label: name, sender };
  const statics = new Map<string, unknown>();
  const construct = (args: unknown[]) =>
    sender.send({ op: 'construct', on, args: sender.encode(args) }, `new ${name}`) as object;
  return new Proxy(function exported() {}, {
    apply: (_, __, args) => createRemoteFunction(on, null, name, sender)(...args),
    construct: (_, args) => construct(args),
    get: (_, key) => {
      if (key === remoteHandleKey) return handle;
      if (key === 'name') return name;
      if (typeof key === 'symbol' || key === 'prototype') return undefined;
      if (!statics.has(key))
        statics.set(key, createRemoteFunction(on, key, `${name}.${key}`, sender));
      return statics.get(key);
    },
  });
}
