import { setImmediate } from 'node:timers/promises';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { GoalRules } from '../../../../cluster/goals/engine/goal.ts';
import { GoalCluster } from '../../../../cluster/goals/engine/goal-cluster.ts';
import { createMemoryStageStore } from '../../../../cluster/goals/engine/testing/memory-stage-store.ts';
import { UsageError } from '../../../../platform/index.ts';
import { GoalJudge } from './goal-judge.ts';
import { getFakeGoal } from './testing/fake-cluster.ts';

vi.mock('node:timers/promises', async (original) =>
  (await import('./testing/instant-timers.ts')).skipPauses(await original()),
);
afterEach(() => vi.useRealTimers());

const prompt = "When you're ready for the test, run `npx course cluster goal outage --check`.";
const ignoreProgress = () => {};

/** A goal with two stages. The learner has fixed both, and each ends with a test. */
function createGoal() {
  const createStage = () => ({
    prepare: vi.fn(async () => {}),
    check: vi.fn(async (): Promise<string | undefined> => undefined),
    trial: vi.fn(async (_: GoalCluster): Promise<string | undefined> => undefined),
  });
  const first = createStage();
  const second = createStage();
  const goal = getFakeGoal('outage');
  const store = createMemoryStageStore();
  store.write('stage', { goal: goal.name, index: 0, state: 'open' });
  const cluster = new GoalCluster(goal.name, {
    request: async () => ({ id: 0, told: [] }),
    pause: () => setImmediate(),
    stageStore: store,
  });
  /** Each judge stands for one terminal. */
  const open = async (rules: Partial<GoalRules> = {}, wasReachedElsewhere = () => false) => {
    const all = { ...first, laterStages: [second], ...rules };
    const judge = await GoalJudge.open(cluster, goal, all, { wasReachedElsewhere });
    onTestFinished(() => judge.stop());
    return judge;
  };
  return { first, second, store, cluster, open };
}

/** Checks as the goal's screen does, until no test or setup is running. */
async function watch(judge: GoalJudge): Promise<string | undefined> {
  const missing = await judge.check();
  if (!judge.isBusy) return missing;
  await setImmediate();
  return watch(judge);
}

async function runForever({ connection }: GoalCluster): Promise<never> {
  for (;;) await connection.pause();
}

describe("a stage's test", () => {
  it('waits for the learner, and then starts', async () => {
    const { first, open } = createGoal();
    const judge = await open();
    expect(judge.canProceed).toBe(false);
    expect(await watch(judge)).toBe(`✓ ${prompt}`);
    expect(judge).toMatchObject({ canProceed: true, isFailing: false, pendingStage: 0 });
    expect(first.trial).not.toHaveBeenCalled();

    expect(await judge.proceed()).toBe(true);
    await watch(judge);
    expect(first.trial).toHaveBeenCalledOnce();
    expect(judge).toMatchObject({ stage: 1, isReached: false });
  });

  it("can't start while something is missing", async () => {
    const { first, open } = createGoal();
    first.check.mockResolvedValue('No power.');
    const judge = await open();
    expect(await judge.proceed()).toBe(false);
    expect(await judge.checkOnRequest(ignoreProgress)).toBe('No power.');
    expect(first.trial).not.toHaveBeenCalled();
    expect(judge.isFailing).toBe(true);
  });

  it('starts with one --check if the fix takes a moment to have an effect', async () => {
    const { first, open } = createGoal();
    first.check.mockResolvedValueOnce('No power.').mockResolvedValueOnce('No power.');
    await (await open()).checkOnRequest(ignoreProgress);
    expect(first.trial).toHaveBeenCalledOnce();
  });

  it("can't start once the cluster has stopped responding", async () => {
    const { first, open } = createGoal();
    const judge = await open();
    await judge.check();
    first.check.mockRejectedValue(new Error('timeout'));
    expect(await judge.check()).toBe('The cluster returned an error: timeout');
    expect(await judge.proceed()).toBe(false);
  });

  it('can be repeated after a failure, and each try counts in every terminal', async () => {
    const { first, open } = createGoal();
    first.trial.mockResolvedValue('The shop went down.');
    const judge = await open();
    await judge.proceed();
    expect(await watch(judge)).toBe(`The last test failed. The shop went down.\n${prompt}`);
    expect(judge.isFailing).toBe(true);
    await (await open()).checkOnRequest(ignoreProgress);
    expect(judge.attempts).toBe(2);

    first.trial.mockResolvedValue(undefined);
    await judge.proceed();
    await watch(judge);
    expect(judge).toMatchObject({ stage: 1, attempts: 0 });
  });

  it('shows as running in another terminal, which starts no second one', async () => {
    const { first, open } = createGoal();
    first.trial.mockImplementation(runForever);
    await (await open()).proceed();
    const other = await open();
    expect(await other.proceed()).toBe(false);
    expect(other).toMatchObject({ isBusy: true, isBetweenStages: false, isFailing: false });
    expect(first.trial).toHaveBeenCalledOnce();
  });
});

describe('--check', () => {
  it("runs the current stage's test, but not that of a stage that the learner has yet to read", async () => {
    const { first, second, open } = createGoal();
    const judge = await open();
    expect(await judge.checkOnRequest(ignoreProgress)).toBe(`✓ ${prompt}`);
    expect(first.trial).toHaveBeenCalledOnce();
    expect(second.trial).not.toHaveBeenCalled();

    expect(await judge.checkOnRequest(ignoreProgress)).toBeUndefined();
    expect(judge).toMatchObject({ isReached: true, isFailing: false });
  });

  it("doesn't start the test of a stage that another terminal has just moved on to", async () => {
    const { second, open } = createGoal();
    const judge = await open();
    await (await open()).checkOnRequest(ignoreProgress);
    await judge.checkOnRequest(ignoreProgress);
    expect(judge.stage).toBe(1);
    expect(second.trial).not.toHaveBeenCalled();
  });

  it("shows a test's progress, and ends the test when the learner interrupts it", async () => {
    const { first, open } = createGoal();
    first.trial.mockImplementation(runForever);
    const judge = await open();
    let onProgress!: (progress: string) => void;
    const interrupt = new Promise<string>((resolve) => {
      onProgress = resolve;
    });
    expect(await judge.checkOnRequest(onProgress, interrupt)).toContain('It was interrupted');
    expect(await interrupt).toContain('The test has started.');
  });
});

describe('the next stage', () => {
  it('is pending while it is being set up', async () => {
    const { store, open } = createGoal();
    store.write('stage', { goal: 'outage', index: 0, state: 'passed' });
    const judge = await open();
    const between = { stage: 0, pendingStage: 1, isBetweenStages: true, isFailing: false };
    expect(judge).toMatchObject({ ...between, canProceed: false });
    await judge.check();
    expect(judge).toMatchObject({ ...between, isBusy: true });
  });

  it('waits for the learner to retry a setup that failed', async () => {
    const { second, open } = createGoal();
    second.prepare.mockRejectedValueOnce(new Error('No room.'));
    const judge = await open();
    expect(await judge.checkOnRequest(ignoreProgress)).toContain("couldn't be set up: No room.");
    expect(judge).toMatchObject({ isBetweenStages: true, isFailing: true, canProceed: true });
    await judge.proceed();
    await watch(judge);
    expect(judge).toMatchObject({ stage: 1, isBetweenStages: false });
  });
});

it('a goal without stages is failing until its check passes', async () => {
  const { first, cluster } = createGoal();
  const judge = await GoalJudge.open(cluster, getFakeGoal('plain'), { check: first.check });
  first.check.mockResolvedValueOnce('No power.');
  expect(await judge.check()).toBe('No power.');
  expect(judge).toMatchObject({ stage: 0, isFailing: true, isBusy: false, canProceed: false });
  expect(await judge.checkOnRequest(ignoreProgress)).toBeUndefined();
  expect(judge).toMatchObject({ isReached: true, isFailing: false });
});

describe('a goal that another terminal has seen reached', () => {
  const gone = new UsageError('The cluster no longer exists.', 'Start again.');

  it.each([
    ['has been deleted', () => Promise.reject(gone)],
    ['is being deleted', async () => 'No Pods.'],
  ])('is reached here too, although its cluster %s', async (_, check) => {
    const judge = await createGoal().open({ check }, () => true);
    expect(await judge.check()).toBeUndefined();
    expect(judge.isReached).toBe(true);
  });

  it("isn't confused with one whose cluster was only deleted", async () => {
    const judge = await createGoal().open({ check: () => Promise.reject(gone) });
    await expect(judge.check()).rejects.toBe(gone);
  });
});
