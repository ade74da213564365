import { makeBuffer } from './inside/buffer.ts';
import { sealTools } from './inside/outer.ts';
import { crypto, makeProcess, performance } from './inside/process.ts';
import { structuredClone } from './inside/structured-clone.ts';
import { atob, btoa, TextDecoder, TextEncoder } from './inside/text.ts';
import { timers } from './inside/timers.ts';
import { URL } from './inside/url.ts';
import { URLSearchParams } from './inside/url-search-params.ts';
import type { OuterTools } from './outer-tools.ts';
import { installPolyfills } from './polyfills/install.ts';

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

/** Gives a new realm the globals of Node that a learner's file may use. Runs inside the realm, before the file. */
export function installGlobals(tools: OuterTools): void {
  sealTools(tools);
  installPolyfills();
  for (const [name, value] of Object.entries(globals)) define(name, named(name, value));
  defineLate('Buffer', makeBuffer);
  defineLate('process', makeProcess);
}

function define(name: string, value: unknown): void {
  Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });
}

/** Defines a global that is made when it is first used: few files need it, and it takes time. */
function defineLate(name: string, make: () => unknown): void {
  const set = (value: unknown) => define(name, value);
  const get = () => {
    const value = named(name, make());
    set(value);
    return value;
  };
  Object.defineProperty(globalThis, name, { get, set, configurable: true });
}

/** Bundling can give a class another name, which console.log would show. */
function named(name: string, value: unknown): unknown {
  return typeof value === 'function'
    ? Object.defineProperty(value, 'name', { value: name })
    : value;
}
