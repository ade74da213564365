import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { getProjectDir } from '../cluster/goals/concierge/project.ts';
import { getThrowawayCluster } from '../cluster/index.ts';
import { gradeProject, projectDir } from '../grader/index.ts';
import { writeController } from '../test/e2e/concierge/project.ts';
import { median, runSync, timeRuns } from './measure.ts';
import { reportWaitingFor } from './report-waiting-for.ts';
import type { Row } from './row.ts';

/**
 * Measures how long it takes to check the final project's model solution in all stages. The trials
 * restart the controller many times, so the baseline is loading its client library once.
 */
export async function* benchProject(course: string, folder: string): AsyncGenerator<Row> {
  const workspace = join(folder, 'my-cluster');
  const goal = [course, 'cluster', 'goal', 'concierge', '--workspace', workspace];
  runSync(process.execPath, [course, 'init', workspace]);
  try {
    runSync(process.execPath, [...goal, '--no-wait']);
    writeController(getProjectDir(workspace));
    const check = () => runSync(process.execPath, [...goal, '--check']);
    yield await measure('final project', check);
  } finally {
    await (await getThrowawayCluster(workspace)).remove();
  }
}

/** Measures how long a class waits for one correct project, which runs in a sandbox. */
export async function* benchClassProject(folder: string): AsyncGenerator<Row> {
  const packagesDir = writeController(join(folder, projectDir));
  const names = ['run', 'controller.ts', 'package.json'];
  const files = new Map(names.map((name) => [name, readFileSync(join(packagesDir, name))]));
  yield await measure('final project in a class', async () => {
    const { record } = await gradeProject({ files, packagesDir, onProgress: reportWaitingFor });
    if (record.status !== 'passed')
      throw new Error(`The model solution didn't pass: ${JSON.stringify(record)}`);
  });
}

async function measure(name: string, judge: () => unknown): Promise<Row> {
  const loadClient = () => runSync(process.execPath, ['-e', "import('@kubernetes/client-node')"]);
  return {
    name,
    ours: median(await timeRuns(1, judge)),
    peer: 'loading its client',
    theirs: median(await timeRuns(3, loadClient)),
    unit: 'ms',
  };
}
