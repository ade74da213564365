import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';

/**
 * Throws UsageError unless this is a clone of the repository. An installed copy has no suites or
 * mutants, and edits to it are lost on the next install.
 */
export function requireClone(): void {
  if (existsSync(join(courseRoot, 'tsconfig.json'))) return;
  throw new UsageError(
    `${courseRoot} is an installed copy of the course and doesn't include the sources that authors need.`,
    'Run this command in a clone of the repository.',
  );
}
