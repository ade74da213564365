import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from '../grader/index.ts';
import { onPath } from '../grader/sandbox/host.ts';

/**
 * The course in a folder where it finds no TypeScript; gives its program.
 * It would check types beside each grading otherwise, which plain vitest does not do.
 */
export function courseWithoutTypes(folder: string): string {
  if (onPath('tsc'))
    console.error(
      '*** tsc is on the PATH: the course also checks types, and plain vitest does not ***',
    );
  mkdirSync(join(folder, 'node_modules'), { recursive: true });
  cpSync(join(courseRoot, 'dist'), join(folder, 'dist'), { recursive: true });
  const found = ['package.json', 'lessons', 'exercises', 'grader', 'cluster'];
  for (const name of [...found, 'node_modules/esbuild', 'node_modules/libsql'])
    symlinkSync(join(courseRoot, name), join(folder, name));
  return join(folder, 'dist', 'course.js');
}
