import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import { setProcessTimeout } from './process-timeout.ts';
import { listDescendants } from './process-tree.ts';

/** A process that is blocked in the kernel doesn't react to the interrupt. */
const timeoutMs = 1000;
/** More than any stack trace needs. The rest of the output is ignored, whoever writes it. */
const maxOutputChars = 16_384;

/**
 * Sends SIGINT to a Node child, or to its last descendant if it is a wrapper. With
 * `--trace-sigint`, Node prints its current stack and exits. Returns that output.
 */
export async function interruptNode({ pid, stderr }: ChildProcess): Promise<string> {
  if (pid === undefined || !stderr) return '';
  const output = readHead(stderr);
  try {
    process.kill(listDescendants(pid).at(-1) ?? pid, 'SIGINT');
  } catch {
    // Already exited.
  }
  return new Promise((resolve) => {
    const cancel = setProcessTimeout(pid, timeoutMs, () => resolve(''));
    void output.then(resolve).finally(cancel);
  });
}

async function readHead(stream: Readable): Promise<string> {
  let text = '';
  try {
    for await (const chunk of stream.setEncoding('utf8')) {
      text += chunk;
      if (text.length >= maxOutputChars) break;
    }
  } catch {
    // Whatever we read before the error is enough.
  }
  return text;
}
