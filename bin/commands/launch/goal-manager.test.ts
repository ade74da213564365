import '../cluster/goal/testing/fake-course.ts';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openStageFiles } from '../../../cluster/daemon/stage-files.ts';
import { ThrowawayCluster } from '../../../cluster/daemon/throwaway-cluster.ts';
import type { GoalChecker } from '../../tui/ports.ts';
import {
  FakeCluster,
  getFakeGoal,
  learnerFiles,
  stallSetup,
} from '../cluster/goal/testing/fake-cluster.ts';
import { createLearner } from '../cluster/goal/testing/fake-course.ts';
import type { GoalNotices } from '../cluster/shell/goal-notices.ts';
import { GoalManager } from './goal-manager.ts';

// The shell stays open, and its notices go to a file in the workspace.
vi.mock('../cluster/shell/goal-shell.ts', () => ({
  runGoalShell: async (_: unknown, __: string, workspace: string, notices: GoalNotices) =>
    notices.attach(workspace, () => {}),
}));

const plain = getFakeGoal('plain');
const ownStages = getFakeGoal('own-stages');
const checkpoint = getFakeGoal('checkpoint');
const ending = getFakeGoal('ending');

function launch() {
  const learner = createLearner();
  const { workspace } = learner;
  const screen = new GoalManager(workspace, async () => new FakeCluster(workspace).start());
  onTestFinished(async () => void (await screen.close()));
  const play = async (goal = ending) => {
    await screen.setUp(goal);
    return (await screen.open(goal))!;
  };
  return { learner, screen, play, workspace, throwaway: new ThrowawayCluster(workspace) };
}

/** Checks as the goal's screen does, until no setup is running. */
async function watch(checker: GoalChecker): Promise<string | undefined> {
  const missing = await checker.check();
  if (!checker.getStage().isBusy) return missing;
  await setImmediate();
  return watch(checker);
}

describe('quitting the course', () => {
  it.each(['setUp', 'restartStage'] as const)(
    'interrupts %s, and waits until its cluster is gone',
    async (operation) => {
      const { screen, throwaway } = launch();
      const started = stallSetup(0);
      const failure = screen[operation](ending).catch((error) => error);
      await started;
      await screen.close();
      expect([throwaway.goal, await throwaway.isRunning()]).toEqual([undefined, false]);
      expect(await failure).toBeInstanceOf(Error);
    },
  );

  it('stops the cluster of a goal that it had only just begun to resume', async () => {
    const { learner, screen, throwaway } = launch();
    await learner.run('goal ending');
    await learner.run('ctrl-c');
    const resuming = screen.resume(ending);
    await screen.close();
    await resuming;
    expect(await throwaway.isRunning()).toBe(false);
  });

  it.each([
    ['leaves a goal running that it only looked at', false],
    ['removes a goal that it saw reached', true],
  ])('%s', async (_, isFixed) => {
    const { learner, screen, throwaway } = launch();
    await learner.run('goal checkpoint --no-wait');
    if (isFixed) await learner.run('fix');
    await (await screen.open(checkpoint))!.check();
    expect(await screen.close()).toEqual([]);
    expect(await throwaway.isRunning()).toBe(!isFixed);
  });

  it("names the goal that's still set up, and no goal that was left", async () => {
    const { screen } = launch();
    await screen.setUp(ownStages);
    await screen.leave(ownStages);
    expect(await screen.open(ownStages)).toBeUndefined();
    await screen.setUp(plain);
    expect(await screen.close()).toEqual([
      'The goal "plain" is still set up.',
      expect.stringContaining('--leave'),
    ]);
  });
});

it.each<[string, (screen: GoalManager) => Promise<unknown>]>([
  ['quits', (screen) => screen.close()],
  ['opens another goal', (screen) => screen.resume(plain)],
])("interrupts the next stage's setup when the learner %s", async (_, act) => {
  const { learner, screen, play, workspace } = launch();
  const checker = await play(ownStages);
  const started = stallSetup(1);
  await learner.run('fix');
  await checker.check();
  await started;
  await act(screen);
  expect(openStageFiles(workspace).read('stage')).toMatchObject({ index: 0, state: 'passed' });
});

it("stops a goal's cluster when the learner leaves its screen, and keeps their stage", async () => {
  const { learner, screen, play, throwaway } = launch();
  const checker = await play();
  await learner.run('fix');
  await watch(checker);
  await screen.release(ending);
  expect(await throwaway.isRunning()).toBe(false);
  expect(await screen.open(ending)).toBeUndefined();
  expect(await screen.findStage(ending)).toBe(1);
});

it("doesn't open a goal while the learner's own cluster is stopped, but starts it to resume", async () => {
  const { screen, workspace } = launch();
  await screen.setUp(plain);
  new FakeCluster(workspace).stop();
  expect(await screen.open(plain)).toBeUndefined();
  expect(await screen.resume(plain)).toBe(true);
});

describe("a setup that the learner's files break", () => {
  it('is tried again with the reference solutions, but only once', async () => {
    const { screen, throwaway } = launch();
    Object.assign(learnerFiles, { own: ['breaks/setup'], brokenStage: 0 });
    const offer = { fix: 'Press Enter to try again with the reference solutions.' };
    await expect(screen.setUp(ending)).rejects.toMatchObject(offer);
    await screen.setUp(ending);
    expect(throwaway.usesWorkspace).toBe(false);
    await expect(screen.setUp(ending)).rejects.toMatchObject(offer);
  });

  it("isn't blamed on them if the goal runs on the learner's own cluster", async () => {
    const { screen } = launch();
    Object.assign(learnerFiles, { own: ['breaks/setup'], brokenStage: 0 });
    await expect(screen.setUp(plain)).rejects.toMatchObject({
      fix: expect.stringContaining('cluster status'),
    });
  });

  it('is retried with Enter if it belongs to a later stage', async () => {
    const { learner, play } = launch();
    Object.assign(learnerFiles, { own: ['breaks/setup'], brokenStage: 1 });
    const checker = await play();
    expect(await checker.proceed()).toBe(false);
    await learner.run('fix');
    expect(await watch(checker)).toContain('To try again, press Enter.');
    expect(checker.getStage().canProceed).toBe(true);
    learnerFiles.brokenStage = undefined;
    expect(await checker.proceed()).toBe(true);
    expect(await watch(checker)).toBe('Part 2 is broken.');
  });
});

it("shows a new stage's task in the goal's shell once, and says when the cluster stops", async () => {
  const { learner, screen, play, workspace, throwaway } = launch();
  const checker = await play();
  await screen.runShell(ending, '');
  const path = join(workspace, 'notice');
  await checker.check();
  expect(existsSync(path)).toBe(false);
  await learner.run('fix');
  await watch(checker);
  await checker.check();
  expect(readFileSync(path, 'utf8').match(/Fix part \d/g)).toEqual(['Fix part 2']);

  await throwaway.release();
  await expect(checker.check()).rejects.toThrow('has stopped');
  expect(readFileSync(path, 'utf8')).toContain('has stopped');
});

it('shows the debrief of a reached goal, also after its cluster is gone', async () => {
  const { learner, screen, play } = launch();
  const outage = getFakeGoal('outage');
  const checker = await play(outage);
  for (const _stage of [1, 2]) {
    await learner.run('fix');
    await watch(checker);
  }
  expect(await checker.getDebrief()).toContain('A trigger fired.');
  await screen.release(outage);
  expect(await screen.findDebrief(outage)).toContain('A trigger fired.');
});
