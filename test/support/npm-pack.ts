import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
// Imported to ensure a fresh build.
import '../../grader/bundle/built-file.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { createOncePerRun } from './once-per-run.ts';

/** Returns the path of the course's tarball, which is only packed once in a run. */
export async function packCourse(): Promise<string> {
  const dir = await createOncePerRun('package', async (destination) => {
    const args = ['pack', '--ignore-scripts', '--pack-destination', destination];
    await execa('npm', args, { cwd: courseRoot });
  });
  return join(dir, readdirSync(dir)[0]!);
}
