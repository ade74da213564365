import { on } from 'node:events';
import type { Readable } from 'node:stream';

/** Waits for a process to print something. Unlike `once(output, 'data')`, it rejects if the process dies. */
export async function readNextChunk(output: Readable): Promise<string> {
  if (output.readable) {
    for await (const [chunk] of on(output, 'data', { close: ['close'] })) return String(chunk);
  }
  throw new Error('The process exited before it printed the expected output.');
}
