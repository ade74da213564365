import { fork } from 'node:child_process';
import { once } from 'node:events';
import { killProcessTree } from './kill-process-tree.ts';
import type { Row } from './row.ts';

/** A message from the measuring process to its parent. */
type ChildMessage = { readonly row: Row } | { readonly waitsFor: string };

interface ChildOptions {
  /** The script that reports the rows. */
  readonly program: string;
  readonly args: readonly string[];
  /** The child's temporary directory. */
  readonly folder: string;
  /** The timeout for each row. */
  readonly minutes: number;
}

/**
 * Measures rows in a child process and calls `onRow` for each as it arrives. If a row times out,
 * kills the child and its descendants. Returns null if every row was measured, or else an error
 * message.
 */
export async function measureInChild(
  { program, args, folder, minutes }: ChildOptions,
  onRow: (row: Row) => void,
): Promise<string | null> {
  const env = { ...process.env, TMPDIR: folder };
  const child = fork(program, args, { env, detached: true });
  const kill = () => killProcessTree(child.pid!);
  // The child has to stop before its directory is removed.
  process.prependOnceListener('exit', kill);
  let waitsFor = 'the process to start';
  let timeoutMessage: string | null = null;
  const timer = setTimeout(() => {
    timeoutMessage = `It timed out after ${minutes} minutes while waiting for ${waitsFor}.`;
    kill();
  }, minutes * 60_000);
  child.on('message', (message: ChildMessage) => {
    if ('waitsFor' in message) {
      waitsFor = message.waitsFor;
      return;
    }
    onRow(message.row);
    timer.refresh();
  });
  const [code, signal] = await once(child, 'close');
  clearTimeout(timer);
  process.off('exit', kill);
  return timeoutMessage ?? (code === 0 ? null : `Its process exited with ${signal ?? code}.`);
}
