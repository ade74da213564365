import { constants, createContext, Script } from 'node:vm';
import { ChannelClosed, type FrameStream } from './frame.ts';
import { makeOuterConsole } from './realm/outer-console.ts';
import { outerTools } from './realm/outer-tools.ts';
import type { Compiled, Outside } from './realm/outside.ts';
import { realmProgram } from './realm/program.ts';
import { lockDown } from './sandbox-lockdown.ts';
import { WireError } from './wire.ts';

/** Makes a function of a realm from its body. */
export type CompileIn = (realm: object, ...text: Parameters<Outside['compile']>) => Compiled;

const exit = process.exit.bind(process);
const { getBuiltinModule } = process;

/** Gives each learner's file a realm of its own, one after another, and carries text between it and the channel. Never comes back. */
export function serveFiles(frames: FrameStream, compileIn: CompileIn): never {
  try {
    lockDown();
    // Debuggers take it for a part of node, and do not stop in it.
    const program = new Script(realmProgram, { filename: 'node:internal/course/box' });
    // Each realm serves until the next file comes.
    for (;;) serveInRealm(program, frames, compileIn);
  } catch (error) {
    return exit(error instanceof ChannelClosed ? 0 : 70);
  }
}

function serveInRealm(program: Script, frames: FrameStream, compileIn: CompileIn): void {
  // Without this, as from Node 22.0 to 22.7, each look at a global takes a hundred times as long.
  const realm = createContext(constants?.DONT_CONTEXTIFY as unknown as undefined);
  const serve = program.runInContext(realm) as (outside: Outside) => void;
  serve({
    tools: outerTools,
    receive: () => orExit(() => frames.receive()),
    send: (text) => orExit(() => trySend(frames, text)),
    format: makeOuterConsole(),
    compile: (code, file, names) => compileIn(realm, code, file, names),
    crypto: () => getBuiltinModule('node:crypto'),
  });
}

/** Gives why a frame is too long to be sent, or null. */
function trySend(frames: FrameStream, text: string): string | null {
  try {
    frames.send(text);
    return null;
  } catch (error) {
    if (error instanceof WireError) return error.message;
    throw error;
  }
}

/** When nobody is there any more the box ends at once: an error would go through the learner's code, which could keep it. */
function orExit<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    return exit(error instanceof ChannelClosed ? 0 : 70);
  }
}
