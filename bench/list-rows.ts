import type { Exercise } from '../exercises/catalog.ts';
import { createSolvedWorkspace } from './grading-rows.ts';
import { median, runSync, timeInterleaved } from './measure.ts';
import type { Row } from './row.ts';

/** Compares `list`, without a workspace and in a finished one, with an empty Node process. */
export async function benchList(
  course: string,
  folder: string,
  catalog: readonly Exercise[],
): Promise<Row[]> {
  const workspace = createSolvedWorkspace(course, folder, catalog);
  const { alone, finished, bare } = await timeInterleaved(25, {
    alone: () => runSync(process.execPath, [course, 'list']),
    finished: () => runSync(process.execPath, [course, 'list', '--workspace', workspace]),
    bare: () => runSync(process.execPath, ['-e', '0']),
  });
  const baseline = { peer: 'node -e 0', theirs: median(bare), unit: 'ms' };
  const ours = median(alone);
  return [
    { name: 'course list', ours, ...baseline, target: '<= 3', met: ours / baseline.theirs <= 3 },
    { name: 'the same, with every exercise solved', ours: median(finished), ...baseline },
  ];
}
