import { execFileSync } from 'node:child_process';
import { closeSync, constants, openSync, unlinkSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { type Cat, startCat } from './start-cat.ts';

/** A pipe for a command's output. */
export interface OutputPipe {
  readonly reader: Socket;
  /** The descriptor for the command. Close it here once the command has been spawned. */
  readonly writeEnd: number;
}

/** A pipe for a command's input, which `cat` fills from a socket. */
export interface InputPipe extends Cat {
  /** The descriptor for the command. Close it here once the command has been spawned. */
  readonly readEnd: number;
}

let pipeCount = 0;

/**
 * Creates a pipe that a command can open as `/dev/stdin`. With a named pipe, that would block once
 * the input has ended.
 */
export async function createInputPipe(): Promise<InputPipe> {
  const cat = await startCat(['sh', '-c', '"$@" | :', 'sh']);
  return { ...cat, readEnd: openSync(`/proc/${cat.pid}/fd/1`, 'r') };
}

/**
 * Creates named pipes in a directory, or returns an empty array if the host can't. Node would give
 * the child socket pairs, which can't be opened by path, but `echo oops > /dev/stderr` must work in
 * a container.
 */
export function createOutputPipes(folder: string, count: number): OutputPipe[] {
  const paths = Array.from({ length: count }, () => join(folder, `pipe-${++pipeCount}`));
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

/** Closes our copies of the descriptors that were passed to a command. */
export function closeWriteEnds(pipes: readonly OutputPipe[]): void {
  for (const { writeEnd } of pipes) closeSync(writeEnd);
}
