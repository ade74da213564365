import { randomUUID } from 'node:crypto';
import { type HostFunctions, installGlobals } from '../../grader/browser.ts';

/** The globals of the language itself, which a sandbox's realm starts with. */
const languageGlobals = `
  globalThis console eval isFinite isNaN parseFloat parseInt escape unescape
  decodeURI decodeURIComponent encodeURI encodeURIComponent
  Object Function Boolean Symbol Number BigInt String Date RegExp Promise Proxy Iterator
  Array Map Set WeakMap WeakSet WeakRef FinalizationRegistry DisposableStack AsyncDisposableStack
  Error AggregateError EvalError RangeError ReferenceError SuppressedError SyntaxError TypeError URIError
  ArrayBuffer SharedArrayBuffer DataView Int8Array Int16Array Int32Array BigInt64Array
  Uint8Array Uint8ClampedArray Uint16Array Uint32Array BigUint64Array
  Float16Array Float32Array Float64Array Atomics JSON Math Reflect Intl Temporal WebAssembly`;

/** The worker inherits these from EventTarget, and chai has an EventTarget of its own. */
const inheritedMethods = 'addEventListener dispatchEvent';

/**
 * Replaces the worker's globals with those of a real sandbox. Otherwise, assigning to an undeclared
 * `name` would succeed. Code that needs a browser's global must capture it before this runs.
 */
export function installLearnerGlobals(): void {
  const hostFunctions = createHostFunctions(performance, crypto);
  // A sandbox imitates these, and the site already has them. The browser's `structuredClone` isn't
  // among them, because it rejects the lazy copies that a file receives in a cluster.
  const own = {
    atob,
    btoa,
    TextEncoder,
    TextDecoder,
    URL,
    URLSearchParams,
    Buffer,
  };
  removeBrowserGlobals();
  installGlobals(hostFunctions as HostFunctions);
  Object.assign(globalThis, own);
}

function removeBrowserGlobals(): void {
  const kept = new Set(`${languageGlobals} ${inheritedMethods}`.split(/\s+/));
  for (
    let owner: object = globalThis;
    owner !== Object.prototype;
    owner = Object.getPrototypeOf(owner)
  ) {
    for (const name of Object.getOwnPropertyNames(owner)) {
      if (!kept.has(name)) Reflect.deleteProperty(owner, name);
    }
  }
}

/** Creates the functions behind the sandbox's `process`, `performance` and `crypto`. */
function createHostFunctions(performance: Performance, crypto: Crypto): Partial<HostFunctions> {
  const unsupported = (name: string) => (): never => {
    throw new TypeError(
      `process.${name} doesn't work on the site: remove the call, or use the installed course`,
    );
  };
  return {
    describeProcess: () =>
      JSON.stringify({ argv: ['node'], version: '', versions: {}, platform: 'browser', pid: 1 }),
    memoryUsage: unsupported('memoryUsage'),
    cpuUsage: unsupported('cpuUsage'),
    exit: unsupported('exit'),
    abort: unsupported('abort'),
    cwd: () => '/',
    uptime: () => performance.now() / 1000,
    nanoseconds: () => BigInt(Math.round(performance.now() * 1e6)),
    now: () => performance.now(),
    timeOrigin: () => performance.timeOrigin,
    randomUUID,
    fillRandom: (bytes) => void crypto.getRandomValues(bytes as Uint8Array<ArrayBuffer>),
  };
}
