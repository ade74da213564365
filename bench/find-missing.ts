import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot, getSandboxReport } from '../grader/index.ts';
import { findOnPath } from '../grader/sandbox/host.ts';
import type { RowGroup } from './options.ts';

const boxedRows: readonly RowGroup[] = ['workspace', 'class', 'workers', 'cold', 'warm', 'saves'];

/** What these rows need and this machine lacks, with what to do, in one line; null if all is there. */
export async function findMissing(rows: readonly RowGroup[]): Promise<string | null> {
  if (!existsSync(join(courseRoot, 'dist', 'course.js')))
    return 'the built course, and dist/ is missing. Run npm run build.';
  if (rows.includes('terminal') && !findOnPath('script'))
    return 'the program script (of util-linux) for the row terminal. Install it, or leave the row out with --rows.';
  const boxed = rows.filter((row) => boxedRows.includes(row));
  if (boxed.length === 0) return null;
  const { strength, meaning, advice } = await getSandboxReport();
  if (strength === 'bubblewrap') return null;
  return `bubblewrap for the rows ${boxed.join(', ')}; ${advice ?? meaning}`;
}
