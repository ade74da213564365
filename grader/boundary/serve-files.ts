import { constants, createContext, Script } from 'node:vm';
import { ChannelClosed, type FrameStream } from './frame.ts';
import { createHostConsole } from './realm/host-console.ts';
import { hostFunctions } from './realm/host-functions.ts';
import { realmProgram } from './realm/program.ts';
import type { CompiledFunction, RealmHost } from './realm/realm-host.ts';
import { lockDown } from './sandbox-lockdown.ts';
import { WireError } from './wire.ts';

/** Compiles a function body inside a realm. */
export type RealmCompiler = (
  realm: object,
  ...text: Parameters<RealmHost['compile']>
) => CompiledFunction;

const exit = process.exit.bind(process);
const { getBuiltinModule } = process;

/**
 * The sandbox's main loop. Gives each learner file a fresh realm (a V8 context with its own
 * globals) and relays frames between it and the channel. Never returns.
 */
export function serveFiles(frames: FrameStream, compileInRealm: RealmCompiler): never {
  try {
    lockDown();
    // This file name makes debuggers treat the script as part of Node and skip it.
    const program = new Script(realmProgram, { filename: 'node:internal/course/box' });
    // Each realm serves requests until the next file arrives.
    for (;;) serveInRealm(program, frames, compileInRealm);
  } catch (error) {
    return exit(error instanceof ChannelClosed ? 0 : 70);
  }
}

function serveInRealm(program: Script, frames: FrameStream, compileInRealm: RealmCompiler): void {
  // Otherwise, every access to a global is a hundred times slower.
  const realm = createContext(constants.DONT_CONTEXTIFY);
  const serve = program.runInContext(realm) as (outside: RealmHost) => void;
  serve({
    functions: hostFunctions,
    receive: () => runOrExit(() => frames.receive()),
    send: (text) => runOrExit(() => trySend(frames, text)),
    format: createHostConsole(),
    compile: (code, file, names) => compileInRealm(realm, code, file, names),
    crypto: () => getBuiltinModule('node:crypto'),
  });
}

/** Sends a frame. Returns an error message if it's too large, or null. */
function trySend(frames: FrameStream, text: string): string | null {
  try {
    frames.send(text);
    return null;
  } catch (error) {
    if (error instanceof WireError) return error.message;
    throw error;
  }
}

/**
 * Runs `work` and exits the process if it throws, as when the channel closes. A thrown error would
 * pass through the learner's code, which could keep a reference to it.
 */
function runOrExit<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    return exit(error instanceof ChannelClosed ? 0 : 70);
  }
}
