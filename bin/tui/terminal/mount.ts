import { Writable } from 'node:stream';
import { type Instance, render } from 'ink';
import type { ReactNode } from 'react';

/** Mounts the app in Ink, which runs React and reads keys but never writes to the terminal. */
export function mount(app: ReactNode, stdin: NodeJS.ReadStream): Instance {
  return render(app, {
    stdin,
    stdout: createNullStdout(),
    // Debug mode disables Ink's throttling, so each frame is written as soon as React commits it.
    debug: true,
    exitOnCtrlC: false,
    patchConsole: false,
  });
}

/**
 * Creates a stream that discards Ink's output, since frames go through the frame buffer. Ink waits
 * for its last write to finish before it reports a rendering error. The size is arbitrary, but
 * without one Ink would run `tput` for every frame.
 */
function createNullStdout() {
  const stream = new Writable({ write: (_chunk, _encoding, done) => done() });
  return Object.assign(stream, { columns: 80, rows: 24 });
}
