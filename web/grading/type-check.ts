// Stands for grader/type-check.ts, whose checker is a native program.
import { join } from 'node:path';
import { addEnclosingFunctions, type TypeErrors } from '../../grader/browser.ts';
import { makeVisible } from '../../text/index.ts';
import { typeWorker } from '../types/type-worker.ts';

/** A verdict that is asked for with `r` waits for its type errors, so a slow connection must not hold it up. */
const patienceMs = 3000;

/** What the editor's checker says of files of the workspace; null if it is off, or not loaded in time. */
export async function typeErrors(
  root: string,
  files: readonly string[],
): Promise<ReadonlyMap<string, TypeErrors> | null> {
  await Promise.race([
    typeWorker.start(),
    new Promise((resolve) => setTimeout(resolve, patienceMs)),
  ]);
  const checked = new Map<string, TypeErrors>();
  for (const file of files) {
    const path = join(root, file);
    const problems = await typeWorker.ask({ path }, 'check');
    if (!problems) return null;
    const errors = problems.map(({ line, column, code, message }) => ({
      at: { file, line, column },
      message: makeVisible(`TS${code}: ${message.split('\n')[0]}`),
    }));
    checked.set(file, addEnclosingFunctions(errors, path));
  }
  return checked;
}
