import type { HostFunctions } from './host-functions.ts';
import { createBufferClass } from './inside/buffer.ts';
import { createProcess, crypto, performance } from './inside/process.ts';
import { sealHostFunctions } from './inside/sealed-host.ts';
import { structuredClone } from './inside/structured-clone.ts';
import { atob, btoa, TextDecoder, TextEncoder } from './inside/text.ts';
import { timers } from './inside/timers.ts';
import { URL } from './inside/url.ts';
import { URLSearchParams } from './inside/url-search-params.ts';

const globals = {
  global: globalThis,
  structuredClone,
  atob,
  btoa,
  performance,
  crypto,
  TextEncoder,
  TextDecoder,
  URL,
  URLSearchParams,
  ...timers,
};

/**
 * Installs the Node globals that a learner's file may use in a new realm (a V8 context). Runs
 * inside the realm, before the file loads.
 */
export function installGlobals(tools: HostFunctions): void {
  sealHostFunctions(tools);
  for (const [name, value] of Object.entries(globals)) define(name, withName(name, value));
  defineLazy('Buffer', createBufferClass);
  defineLazy('process', createProcess);
}

function define(name: string, value: unknown): void {
  Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });
}

/**
 * Defines a global that is created on first use, because it's slow to create and few files need it.
 */
function defineLazy(name: string, create: () => unknown): void {
  const set = (value: unknown) => define(name, value);
  const get = () => {
    const value = withName(name, create());
    set(value);
    return value;
  };
  Object.defineProperty(globalThis, name, { get, set, configurable: true });
}

/** Restores a function's name. Bundling may rename a class, and console.log would show that. */
function withName(name: string, value: unknown): unknown {
  return typeof value === 'function'
    ? Object.defineProperty(value, 'name', { value: name })
    : value;
}
