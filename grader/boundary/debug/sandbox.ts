// Entry point of the sandbox that accepts debuggers, built as dist/debug-box.cjs. It only runs a
// user's own code at their request, and is never used to grade a class.
import { Socket } from 'node:net';
import { compileFunction, Script } from 'node:vm';
import { Worker } from 'node:worker_threads';
import { closeScriptDescriptor } from '../close-script-descriptor.ts';
import { FrameStream } from '../frame.ts';
import type { CompiledFunction } from '../realm/realm-host.ts';
import { serveFiles } from '../serve-files.ts';
import { entryPointsGlobal } from './first-call.ts';
import { listEntryPoints } from './list-entry-points.ts';
import { moduleWrapperPrefix } from './module-wrapper.ts';
import { relayProgram } from './relay-program.ts';
import { type RelayWorkerData, signals } from './relay-protocol.ts';

const channel = { read: 3, write: 5 };
const debuggerFd = 6;
/** How long the thread sleeps between checks for debugger messages. */
const pollIntervalMs = 5;

const memory = new SharedArrayBuffer(Object.keys(signals).length * 4);
const state = new Int32Array(memory);
const waitsForDebugger = process.argv[2] === 'awaited';

closeScriptDescriptor();
// Wrapping the descriptor in a Socket makes it non-blocking. A blocking read would keep debuggers
// from getting responses.
new Socket({ fd: channel.read, readable: false, writable: false });
const relay = new Worker(relayProgram, {
  eval: true,
  workerData: { debuggerFd, memory } satisfies RelayWorkerData,
});

let entryFile: string | undefined;
serveFiles(new FrameStream(channel, sleepBriefly), (realm, code, file, names) => {
  // Debuggers can't pause before code from `compileFunction` runs, which is fine for code that
  // isn't the learner's.
  if (!code.startsWith(moduleWrapperPrefix))
    return compileFunction(code, [...names], {
      filename: `node:internal/course/${file}`,
      parsingContext: realm,
    }) as CompiledFunction;
  if (waitsForDebugger && entryFile === undefined) awaitSignal(signals.released);
  entryFile ??= file;
  const body = withKitGlobals(
    realm,
    new Script(code, { filename: file }).runInContext(realm) as CompiledFunction,
  );
  return waitsForDebugger && entryFile === file ? withPauseOnFirstCall(body) : body;
});

/**
 * Defines the kit's exports as globals, so that a debugger can evaluate them by name even though
 * compiling renames imports.
 */
function withKitGlobals(realm: object, body: CompiledFunction): CompiledFunction {
  return function load(this: unknown, exported, require, module) {
    for (const [name, value] of Object.entries((require as NodeRequire)('course/kit'))) {
      if (!(name in realm)) Object.defineProperty(realm, name, { value, writable: true });
    }
    return body.call(this, exported, require, module);
  };
}

/**
 * If no breakpoints are set after the module loads, pauses at the test's first call into the
 * learner's code.
 */
function withPauseOnFirstCall(body: CompiledFunction): CompiledFunction {
  return function load(this: unknown, exported, require, module) {
    body.call(this, exported, require, module);
    if (Atomics.load(state, signals.breakpoints) > 0) return;
    Reflect.set(
      globalThis,
      entryPointsGlobal,
      listEntryPoints((module as { exports: object }).exports),
    );
    relay.postMessage('stop');
    awaitSignal(signals.armed);
  };
}

function awaitSignal(signal: number): void {
  while (Atomics.load(state, signal) === 0) sleepBriefly();
}

/** Sleeps briefly. Debugger messages are handled between iterations of the calling loop. */
function sleepBriefly(): void {
  Atomics.wait(state, signals.armed, state[signals.armed]!, pollIntervalMs);
}
