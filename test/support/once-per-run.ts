import { join } from 'node:path';
import { fetchOnce } from './fetch-once.ts';

/**
 * Returns a directory that all the test files of this run share. The first one to ask for this name
 * fills it, and the others wait. Tests must not change it afterward.
 */
export async function createOncePerRun(
  name: string,
  fill: (dir: string) => Promise<void>,
): Promise<string> {
  const dir = join(process.env.COURSE_TEST_RUN_DIR!, 'shared', name);
  await fetchOnce(dir, fill);
  return dir;
}
