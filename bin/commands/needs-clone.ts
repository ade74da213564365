import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';

/** Throws UsageError in an installed copy: suites and mutants do not ship, and what one writes there is lost with the next install. */
export function needsClone(): void {
  if (existsSync(join(courseRoot, 'tsconfig.json'))) return;
  throw new UsageError(
    `${courseRoot} is an installed copy of the course and doesn't include the sources that authors need.`,
    'Run this command in a clone of the repository.',
  );
}
