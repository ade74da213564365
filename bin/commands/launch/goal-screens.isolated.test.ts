import '../cluster/goal/testing/fake-course.ts';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openStageFiles } from '../../../cluster/daemon/stage-files.ts';
import { ThrowawayCluster } from '../../../cluster/daemon/throwaway-cluster.ts';
import { canProceed } from '../../../cluster/index.ts';
import { type LiveGoal, openGoal } from '../cluster/goal/open-goal.ts';
import {
  FakeCluster,
  getFakeGoal,
  learnerFiles,
  stallSetup,
} from '../cluster/goal/testing/fake-cluster.ts';
import { createLearner } from '../cluster/goal/testing/fake-course.ts';
import { watchScreen } from '../cluster/goal/testing/fake-learner.ts';
import type { GoalNotices } from '../cluster/shell/goal-notices.ts';
import { GoalScreens } from './goal-screens.ts';

// The shell stays open, and its notices go to a file in the workspace.
vi.mock('../cluster/shell/goal-shell.ts', () => ({
  runGoalShell: async ({ host }: LiveGoal, _: string, notices: GoalNotices) =>
    notices.attach(host.workspace, () => {}),
}));

const plain = getFakeGoal('plain');
const ownStages = getFakeGoal('own-stages');
const checkpoint = getFakeGoal('checkpoint');
const ending = getFakeGoal('ending');

function launch() {
  const learner = createLearner();
  const { workspace } = learner;
  const screen = new GoalScreens(workspace, async () => new FakeCluster(workspace).start());
  onTestFinished(async () => void (await screen.close()));
  const play = async (goal = ending) => {
    await screen.send(goal, 'restart');
    await screen.find(goal);
    const watch = async () => (await watchScreen(screen, goal)).detail;
    return { check: () => screen.check(goal), proceed: () => screen.proceed(goal), watch };
  };
  return { learner, screen, play, workspace, throwaway: new ThrowawayCluster(workspace) };
}

describe('quitting the course', () => {
  it.each(['restart', 'restart-stage'] as const)(
    'interrupts %s, and waits until its cluster is gone',
    async (operation) => {
      const { screen, throwaway } = launch();
      const started = stallSetup(0);
      const failure = screen.send(ending, operation).catch((error) => error);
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
    const resuming = screen.send(ending, 'continue');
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
    await screen.find(checkpoint);
    await screen.check(checkpoint);
    expect(await screen.close()).toEqual([]);
    expect(await throwaway.isRunning()).toBe(!isFixed);
  });

  it("names the goal that's still set up, and no goal that was left", async () => {
    const { screen } = launch();
    await screen.send(ownStages, 'restart');
    await screen.send(ownStages, 'leave');
    expect(await screen.find(ownStages)).toMatchObject({ status: 'absent' });
    await screen.send(plain, 'restart');
    expect(await screen.close()).toEqual([
      'The goal "plain" is still set up.',
      expect.stringContaining('--leave'),
    ]);
  });
});

it.each<[string, (screen: GoalScreens) => Promise<unknown>]>([
  ['quits', (screen) => screen.close()],
  ['opens another goal', (screen) => screen.send(plain, 'continue')],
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
  await checker.watch();
  await screen.send(ending, 'quit');
  expect(await throwaway.isRunning()).toBe(false);
  expect(await screen.find(ending)).toMatchObject({ status: 'absent' });
  expect((await screen.find(ending)).stage?.index).toBe(1);
});

it("doesn't open a goal while the learner's own cluster is stopped, but starts it to resume", async () => {
  const { screen, workspace } = launch();
  await screen.send(plain, 'restart');
  new FakeCluster(workspace).stop();
  expect(await screen.find(plain)).toMatchObject({ status: 'absent' });
  expect(await screen.send(plain, 'continue')).toEqual({ isNew: false });
});

describe("a setup that the learner's files break", () => {
  it('is tried again with the reference solutions, but only once', async () => {
    const { screen, throwaway } = launch();
    Object.assign(learnerFiles, { own: ['breaks/setup'], brokenStage: 0 });
    const offer = { fix: 'Press Enter to try again with the reference solutions.' };
    await expect(screen.send(ending, 'restart')).rejects.toMatchObject(offer);
    await screen.send(ending, 'restart');
    expect(throwaway.usesWorkspace).toBe(false);
    await expect(screen.send(ending, 'restart')).rejects.toMatchObject(offer);
  });

  it("isn't blamed on them if the goal runs on the learner's own cluster", async () => {
    const { screen } = launch();
    Object.assign(learnerFiles, { own: ['breaks/setup'], brokenStage: 0 });
    await expect(screen.send(plain, 'restart')).rejects.toMatchObject({
      fix: expect.stringContaining('cluster status'),
    });
  });

  it('is retried with Enter if it belongs to a later stage', async () => {
    const { learner, play } = launch();
    Object.assign(learnerFiles, { own: ['breaks/setup'], brokenStage: 1 });
    const checker = await play();
    expect(await checker.proceed()).toBe(false);
    await learner.run('fix');
    expect(await checker.watch()).toContain('To try again, press Enter.');
    expect(canProceed((await checker.check()).stage!)).toBe(true);
    learnerFiles.brokenStage = undefined;
    expect(await checker.proceed()).toBe(true);
    expect(await checker.watch()).toBe('Part 2 is broken.');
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
  await checker.watch();
  await checker.check();
  expect(readFileSync(path, 'utf8').match(/Fix part \d/g)).toEqual(['Fix part 2']);

  await throwaway.halt();
  await expect(checker.check()).rejects.toThrow('has stopped');
  expect(readFileSync(path, 'utf8')).toContain('has stopped');
});

it('saves a reached goal, even if its screen never gets to show that', async () => {
  const { learner, screen, play, workspace } = launch();
  const checker = await play(checkpoint);
  await learner.run('fix');
  await checker.check();
  await screen.close();
  const { progress } = (await openGoal(checkpoint, { workspace })).host;
  expect(progress.read().goals?.checkpoint?.reachedAt).toBeDefined();
});

it('shows the debrief of a reached goal, also after its cluster is gone', async () => {
  const { learner, screen, play } = launch();
  const outage = getFakeGoal('outage');
  const checker = await play(outage);
  for (const _stage of [1, 2]) {
    await learner.run('fix');
    await checker.watch();
  }
  expect(await checker.watch()).toContain('A trigger fired.');
  await screen.send(outage, 'quit');
  expect((await screen.find(outage)).pastDebrief).toContain('A trigger fired.');
});
