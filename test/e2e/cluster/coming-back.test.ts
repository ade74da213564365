// A restart clears whatever a cluster only has in memory, which must not solve a stage.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { GoalRun } from '../../../bin/commands/cluster/goal/goal-run.ts';
import { findMissingPrerequisites } from '../../../bin/commands/cluster/goal/prerequisites.ts';
import { course } from '../../../bin/testing/course-process.ts';
import { readGoals, startCluster, stopCluster } from '../../../cluster/index.ts';
import { hasStages } from '../../../content/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { nightly } from '../../support/nightly.ts';

/** Long enough for every Pod to start again and pass its probes. */
const watchMs = 25_000;
const folder = mkdtempSync(join(tmpdir(), 'course-coming-back-'));
const workspace = join(folder, 'my-cluster');
const options = {
  workspace,
  startCluster: async () => void (await startCluster({ root: workspace, own: [] })),
};

beforeAll(() => void course(folder, ['init']));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

for (const goal of readGoals(courseRoot).filter(hasStages)) {
  it.skipIf(findMissingPrerequisites([goal]).length > 0)(
    `coming back to ${goal.name} doesn't complete its first stage`,
    nightly,
    async () => {
      const run = await GoalRun.open(goal, options);
      onTestFinished(async () => {
        await run.remove().finally(() => stopCluster(workspace));
      });
      await run.setUp();
      await run.quit();
      await stopCluster(workspace);
      expect(await run.resume()).toBe(true);
      const judge = await run.openJudge();
      for (const endsAt = Date.now() + watchMs; Date.now() < endsAt; await setTimeout(500)) {
        await judge.check();
        expect(judge).toMatchObject({ stage: 0, isBetweenStages: false });
      }
    },
  );
}
