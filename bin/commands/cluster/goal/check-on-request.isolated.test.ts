import { setImmediate } from 'node:timers/promises';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { GoalRules } from '../../../../cluster/goals/engine/goal.ts';
import type { GoalCluster } from '../../../../cluster/goals/engine/goal-cluster.ts';
import { createMemoryStageStore } from '../../../../cluster/goals/engine/testing/memory-stage-store.ts';
import { openTestGoal } from '../../../../cluster/goals/engine/testing/set-up-goal.ts';
import {
  canProceed,
  type GoalStatus,
  getPendingStage,
  isBusy,
  isFailing,
} from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { checkOnRequest } from './check-on-request.ts';
import type { LiveGoal } from './open-goal.ts';
import { describeStatus } from './stage-wording.ts';
import { getFakeGoal } from './testing/fake-cluster.ts';

vi.mock('node:timers/promises', async (original) =>
  (await import('./testing/instant-timers.ts')).skipPauses(await original()),
);
afterEach(() => vi.useRealTimers());

const prompt = "When you're ready for the test, run `npx course cluster goal outage --check`.";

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
  const connection = {
    request: async () => ({ id: 0, told: [] }),
    pause: () => setImmediate(),
    stageStore: store,
  };
  /** Each controller stands for one terminal. */
  const open = (rules: Partial<GoalRules> = {}, wasReached = () => false) => {
    const all = { ...first, laterStages: [second], ...rules };
    const live = openTestGoal(goal, all, connection, { wasReached }) as LiveGoal;
    onTestFinished(() => live.interrupt());
    return live;
  };
  return { first, second, store, connection, open };
}

/** Checks as the goal's screen does, until no test or setup is running. */
async function watch(live: LiveGoal): Promise<GoalStatus> {
  const status = await live.check();
  if (!isBusy(status)) return status;
  await setImmediate();
  return watch(live);
}

const proceed = async (live: LiveGoal) => live.proceed(await live.check());
const check = async (live: LiveGoal) => describeStatus(await checkOnRequest(live, () => {}));

async function runForever({ connection }: GoalCluster): Promise<never> {
  for (;;) await connection.pause();
}

describe("a stage's test", () => {
  it('waits for the learner, and then starts', async () => {
    const { first, open } = createGoal();
    const live = open();
    const status = await watch(live);
    expect(describeStatus(status)).toBe(`✓ ${prompt}`);
    expect([canProceed(status), isFailing(status), status.index]).toEqual([true, false, 0]);
    expect(first.trial).not.toHaveBeenCalled();

    await proceed(live);
    expect(await watch(live)).toMatchObject({ index: 1, state: 'open' });
    expect(first.trial).toHaveBeenCalledOnce();
  });

  it("can't start while something is missing", async () => {
    const { first, open } = createGoal();
    first.check.mockResolvedValue('No power.');
    const live = open();
    await proceed(live);
    expect(await check(live)).toBe('No power.');
    expect(first.trial).not.toHaveBeenCalled();
    expect(isFailing(await live.check())).toBe(true);
  });

  it('starts with one --check if the fix takes a moment to have an effect', async () => {
    const { first, open } = createGoal();
    first.check.mockResolvedValueOnce('No power.').mockResolvedValueOnce('No power.');
    await check(open());
    expect(first.trial).toHaveBeenCalledOnce();
  });

  it("can't start once the cluster has stopped responding", async () => {
    const { first, open } = createGoal();
    first.check.mockRejectedValue(new Error('timeout'));
    const status = await open().check();
    expect(describeStatus(status)).toBe('The cluster returned an error: timeout');
    expect(canProceed(status)).toBe(false);
  });

  it('can be repeated after a failure, and each try counts in every terminal', async () => {
    const { first, store, open } = createGoal();
    first.trial.mockResolvedValue('The shop went down.');
    const live = open();
    expect(await check(live)).toBe(`The last test failed. The shop went down.\n${prompt}`);
    expect(isFailing(await live.check())).toBe(true);
    await check(open());
    expect(store.read('attempts')).toEqual({ index: 0, count: 2 });

    first.trial.mockResolvedValue(undefined);
    await check(live);
    first.trial.mockResolvedValue('Not this time.');
    await check(live);
    expect(store.read('attempts')).toEqual({ index: 1, count: 1 });
  });

  it('shows as running in another terminal, which starts no second one', async () => {
    const { first, open } = createGoal();
    first.trial.mockImplementation(runForever);
    await proceed(open());
    const other = open();
    await proceed(other);
    expect(await other.check()).toMatchObject({ state: 'trial' });
    expect(first.trial).toHaveBeenCalledOnce();
  });

  it("doesn't count as failed if its terminal was killed", async () => {
    const { store, open } = createGoal();
    store.write('stage', { goal: 'outage', index: 0, state: 'trial', progress: 'Flooding' });
    const status = await open().check();
    expect(describeStatus(status)).toBe(
      `The last test was interrupted before it had a result.\n${prompt}`,
    );
    expect(isFailing(status)).toBe(false);
  });
});

describe('--check', () => {
  it("says so if a check doesn't finish", async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] });
    const result = check(createGoal().open({ check: () => new Promise(() => {}) }));
    await vi.advanceTimersByTimeAsync(120_000);
    expect(await result).toContain("The check didn't finish within 120 seconds");
  });

  it("runs the current stage's test, but not that of a stage that the learner has yet to read", async () => {
    const { first, second, open } = createGoal();
    const live = open();
    expect(await check(live)).toBe(`✓ ${prompt}`);
    expect(first.trial).toHaveBeenCalledOnce();
    expect(second.trial).not.toHaveBeenCalled();
    expect(await check(live)).toBeUndefined();
  });

  it("doesn't start the test of a stage that another terminal has just moved on to", async () => {
    const { first, second, store, open } = createGoal();
    first.check.mockImplementationOnce(async () => {
      store.write('stage', { goal: 'outage', index: 1, state: 'open' });
      return 'No power.';
    });
    expect(await checkOnRequest(open(), () => {})).toMatchObject({ index: 1 });
    expect(second.trial).not.toHaveBeenCalled();
  });

  it("shows a test's progress, and ends the test when the learner interrupts it", async () => {
    const { first, open } = createGoal();
    first.trial.mockImplementation(runForever);
    const { promise: interrupt, resolve: onProgress } = Promise.withResolvers<GoalStatus>();
    const status = await checkOnRequest(open(), onProgress, interrupt);
    expect(describeStatus(status)).toContain('was interrupted');
    expect(describeStatus(await interrupt)).toContain('The test has started.');
  });
});

describe('the next stage', () => {
  it('is pending while it is being set up', async () => {
    const { store, open } = createGoal();
    store.write('stage', { goal: 'outage', index: 0, state: 'passed' });
    const status = await open().check();
    expect(status).toMatchObject({ index: 0, state: 'preparing' });
    expect([getPendingStage(status), isFailing(status)]).toEqual([1, false]);
  });

  it('waits for the learner to retry a setup that failed', async () => {
    const { second, open } = createGoal();
    second.prepare.mockRejectedValueOnce(new Error('No room.'));
    const live = open();
    expect(await check(live)).toContain("couldn't be set up: No room.");
    const status = await live.check();
    expect([status.state, isFailing(status), canProceed(status)]).toEqual(['passed', true, true]);
    await proceed(live);
    expect(await watch(live)).toMatchObject({ index: 1, state: 'open' });
  });
});

it('a goal without stages is failing until its check passes', async () => {
  const { first, store, connection } = createGoal();
  store.write('stage', { goal: 'plain', index: 0, state: 'open' });
  const live = openTestGoal(getFakeGoal('plain'), { check: first.check }, connection) as LiveGoal;
  first.check.mockResolvedValueOnce('No power.');
  const status = await live.check();
  expect(describeStatus(status)).toBe('No power.');
  expect([isFailing(status), isBusy(status), canProceed(status)]).toEqual([true, false, false]);
  expect(await check(live)).toBeUndefined();
});

describe('a goal that another terminal has seen reached', () => {
  const gone = new UsageError('The cluster no longer exists.', 'Start again.');

  it.each([
    ['has been deleted', () => Promise.reject(gone)],
    ['is being deleted', async () => 'No Pods.'],
  ])('is reached here too, although its cluster %s', async (_, respond) => {
    const { store, open } = createGoal();
    const check = () => respond().finally(store.clear);
    expect(await open({ check }, () => true).check()).toMatchObject({ state: 'over' });
  });

  it("isn't confused with one whose cluster was only deleted", async () => {
    const live = createGoal().open({ check: () => Promise.reject(gone) });
    await expect(live.check()).rejects.toBe(gone);
  });
});
