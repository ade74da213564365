import { execFileSync } from 'node:child_process';
import { closeSync, constants, openSync, unlinkSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';

/** A pipe for what a command prints. */
export interface OutputPipe {
  readonly reader: Socket;
  /** For the command; close it here once the command has it. */
  readonly writeEnd: number;
}

let made = 0;

/**
 * Makes pipes below a folder. Node would give a child socket pairs, and those cannot be opened by name:
 * `echo oops > /dev/stderr` has to work in a container. Gives none where this computer cannot make them.
 */
export function makeOutputPipes(folder: string, count: number): OutputPipe[] {
  const paths = Array.from({ length: count }, () => join(folder, `pipe-${++made}`));
  try {
    execFileSync('mkfifo', paths, { stdio: 'ignore' });
  } catch {
    return [];
  }
  return paths.map(openPipe);
}

function openPipe(path: string): OutputPipe {
  const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  const writeEnd = openSync(path, 'w');
  unlinkSync(path);
  return { reader: new Socket({ fd, readable: true, writable: false }), writeEnd };
}

/** Closes the ends that a command has got. */
export function closeWriteEnds(pipes: readonly OutputPipe[]): void {
  for (const { writeEnd } of pipes) closeSync(writeEnd);
}
