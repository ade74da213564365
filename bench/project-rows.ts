import { join } from 'node:path';
import { getProjectDir } from '../cluster/goals/concierge/project.ts';
import { getThrowawayCluster } from '../cluster/index.ts';
import { writeController } from '../test/e2e/concierge/project.ts';
import { median, runSync, timeRuns } from './measure.ts';
import type { Row } from './row.ts';

const stages = 3;

/**
 * Measures how long each stage of the final project takes to check the model solution. The trials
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
    for (let stage = 1; stage <= stages; stage++) {
      // Until its last stage has passed, the goal isn't reached.
      const exitCode = stage === stages ? 0 : 1;
      const check = () => runSync(process.execPath, [...goal, '--check'], exitCode);
      yield {
        name: `final project, stage ${stage}`,
        ours: median(await timeRuns(1, check)),
        peer: 'loading its client',
        theirs: median(await timeRuns(3, loadClient)),
        unit: 'ms',
      };
    }
  } finally {
    await (await getThrowawayCluster(workspace)).remove();
  }
}
