import { join } from 'node:path';
import { getProjectDir } from '../cluster/goals/concierge/project.ts';
import { getThrowawayCluster } from '../cluster/index.ts';
import { writeController } from '../test/e2e/concierge/project.ts';
import { median, runSync, timeRuns } from './measure.ts';
import type { Row } from './row.ts';

/**
 * Measures how long it takes to check the final project's model solution in all stages. The trials
 * restart the controller many times, so the baseline is loading its client library once.
 */
export async function* benchProject(course: string, folder: string): AsyncGenerator<Row> {
  const workspace = join(folder, 'my-cluster');
  const goal = [course, 'cluster', 'goal', 'concierge', '--workspace', workspace];
  const loadClient = () => runSync(process.execPath, ['-e', "import('@kubernetes/client-node')"]);
  runSync(process.execPath, [course, 'init', workspace]);
  try {
    runSync(process.execPath, [...goal, '--no-wait']);
    writeController(getProjectDir(workspace));
    const check = () => runSync(process.execPath, [...goal, '--check']);
    yield {
      name: 'final project',
      ours: median(await timeRuns(1, check)),
      peer: 'loading its client',
      theirs: median(await timeRuns(3, loadClient)),
      unit: 'ms',
    };
  } finally {
    await (await getThrowawayCluster(workspace)).remove();
  }
}
