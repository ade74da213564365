import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot, getSandboxReport, suggestIsolation } from '../grader/index.ts';
import { findOnPath } from '../grader/sandbox/host.ts';
import type { RowGroup } from './options.ts';

const sandboxedGroups: readonly RowGroup[] = [
  'workspace',
  'class',
  'week',
  'workers',
  'cold',
  'warm',
  'saves',
];

/**
 * Returns a one-line message that names a missing prerequisite for these rows and how to fix it, or
 * null if nothing is missing.
 */
export async function findMissingPrerequisite(rows: readonly RowGroup[]): Promise<string | null> {
  if (!existsSync(join(courseRoot, 'dist', 'course.js')))
    return 'a build, but dist/ is missing. Run npm run build.';
  if ((rows.includes('terminal') || rows.includes('recap')) && !findOnPath('script'))
    return 'the script command (from util-linux) for the terminal and recap rows. Install it, or select other rows with --rows.';
  const sandboxed = rows.filter((row) => sandboxedGroups.includes(row));
  if (sandboxed.length === 0) return null;
  const { strength, meaning } = await getSandboxReport();
  if (strength === 'bubblewrap') return null;
  return `bubblewrap for these rows: ${sandboxed.join(', ')}; ${meaning} ${await suggestIsolation()}`;
}
