// The browser's replacement for grader/type-check.ts, which uses a native binary.
import { join } from 'node:path';
import { addSourceContext, type TypeErrors } from '../../grader/browser.ts';
import { typeWorker } from '../types/type-worker.ts';

/**
 * A verdict requested with `r` waits for its type errors, so don't let a slow connection delay it
 * for long.
 */
const loadTimeoutMs = 3000;

/**
 * Type-checks workspace files with the editor's checker. Returns null if it's disabled or doesn't
 * load in time.
 */
export async function findTypeErrors(
  root: string,
  files: readonly string[],
): Promise<ReadonlyMap<string, TypeErrors> | null> {
  await Promise.race([
    typeWorker.start(),
    new Promise((resolve) => setTimeout(resolve, loadTimeoutMs)),
  ]);
  const checked = new Map<string, TypeErrors>();
  for (const file of files) {
    const path = join(root, file);
    const problems = await typeWorker.query({ path }, 'check');
    if (!problems) return null;
    const errors = problems.map(({ line, column, code, message }) => ({
      at: { file, line, column },
      message: `TS${code}: ${message}`,
    }));
    checked.set(file, addSourceContext(errors, path));
  }
  return checked;
}
