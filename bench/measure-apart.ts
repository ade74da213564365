import { fork } from 'node:child_process';
import { once } from 'node:events';
import { endTree } from './end-tree.ts';
import type { Row } from './row.ts';

/** What a process that measures tells the bench. */
type Told = { readonly row: Row } | { readonly waitsFor: string };

/** How to measure some rows. */
interface Measuring {
  /** The program that tells rows, and its arguments. */
  readonly program: string;
  readonly args: readonly string[];
  /** What runs it; by default this Node. */
  readonly node?: string;
  /** Its temporary files go there. */
  readonly folder: string;
  /** How long each row can take. */
  readonly minutes: number;
}

/**
 * Measures rows in a process of their own and gives each of them to `take` at once. A row that takes too long is ended with all
 * that it has started. Gives null when all rows were measured, else a sentence that says why not.
 */
export async function measureApart(
  { program, args, node = process.execPath, folder, minutes }: Measuring,
  take: (row: Row) => void,
): Promise<string | null> {
  const env = { ...process.env, TMPDIR: folder };
  const child = fork(program, args, { env, execPath: node, detached: true });
  const end = () => endTree(child.pid!);
  process.once('exit', end);
  let waitsFor = 'its start';
  let trouble: string | null = null;
  const timer = setTimeout(() => {
    trouble = `It took more than ${minutes} minutes and was ended. It waited for ${waitsFor}.`;
    end();
  }, minutes * 60_000);
  child.on('message', (told: Told) => {
    if ('waitsFor' in told) {
      waitsFor = told.waitsFor;
      return;
    }
    take(told.row);
    timer.refresh();
  });
  const [code, signal] = await once(child, 'close');
  clearTimeout(timer);
  process.off('exit', end);
  return trouble ?? (code === 0 ? null : `Its process ended with ${signal ?? code}.`);
}
