// The program of a box that lets debuggers in: for a person's own code, at their own request. No class is graded in it.
import { Socket } from 'node:net';
import { compileFunction, Script } from 'node:vm';
import { Worker } from 'node:worker_threads';
import { closeScriptDescriptor } from '../close-script-descriptor.ts';
import { FrameStream } from '../frame.ts';
import type { Compiled } from '../realm/outside.ts';
import { serveFiles } from '../serve-files.ts';
import { entriesName } from './first-call.ts';
import { functionHead } from './function-text.ts';
import { listEntries } from './list-entries.ts';
import { relayProgram } from './relay-program.ts';
import { type RelayStart, signals } from './relay-protocol.ts';

const channel = { read: 3, write: 5 };
const door = 6;
/** So long the thread sleeps before it looks again whether a debugger has said something. */
const napMs = 5;

const memory = new SharedArrayBuffer(Object.keys(signals).length * 4);
const state = new Int32Array(memory);
const waits = process.argv[2] === 'awaited';

closeScriptDescriptor();
// While the channel blocked, a debugger would get no answer. This makes it one that does not.
new Socket({ fd: channel.read, readable: false, writable: false });
const relay = new Worker(relayProgram, {
  eval: true,
  workerData: { door, memory } satisfies RelayStart,
});

let entry: string | undefined;
serveFiles(new FrameStream(channel, nap), (realm, code, file, names) => {
  // Debuggers cannot stop before the code of `compileFunction` runs, which is good enough for what is not the learner's.
  if (!code.startsWith(functionHead))
    return compileFunction(code, [...names], {
      filename: `node:internal/course/${file}`,
      parsingContext: realm,
    }) as Compiled;
  if (waits && entry === undefined) awaitSignal(signals.released);
  entry ??= file;
  const body = nameKit(realm, new Script(code, { filename: file }).runInContext(realm) as Compiled);
  return waits && entry === file ? armAfter(body) : body;
});

/** Imported names are others in JavaScript. So that a debugger can be asked for those of the kit, they are there everywhere. */
function nameKit(realm: object, body: Compiled): Compiled {
  return function load(this: unknown, exported, require, module) {
    for (const [name, value] of Object.entries((require as NodeRequire)('course/kit')))
      if (!(name in realm)) Object.defineProperty(realm, name, { value, writable: true });
    return body.call(this, exported, require, module);
  };
}

/** Who has set no breakpoint stops where the test first calls the learner's code. */
function armAfter(body: Compiled): Compiled {
  return function load(this: unknown, exported, require, module) {
    body.call(this, exported, require, module);
    if (Atomics.load(state, signals.breakpoints) > 0) return;
    Reflect.set(globalThis, entriesName, listEntries((module as { exports: object }).exports));
    relay.postMessage('stop');
    awaitSignal(signals.armed);
  };
}

function awaitSignal(signal: number): void {
  while (Atomics.load(state, signal) === 0) nap();
}

/** What debuggers say is heard between two turns of the loop around this. */
function nap(): void {
  Atomics.wait(state, signals.armed, state[signals.armed]!, napMs);
}
