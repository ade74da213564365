import { once } from 'node:events';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { UsageError } from '../../../../platform/index.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { clearGoals } from '../clear-goals.ts';
import type { GoalCluster, GoalConnection } from '../goal-cluster.ts';
import { isGoalSetUp, loadRules } from '../load-rules.ts';
import { readGoals } from '../read-goals.ts';
import { GoalHarness } from '../testing/goal-harness.ts';
import { createMemoryStageStore } from '../testing/memory-stage-store.ts';
import { openTestGoal, setUpGoal } from '../testing/set-up-goal.ts';
import type { GoalController } from './goal-controller.ts';

async function getSettledStatus(stages: GoalController) {
  await stages.check();
  await stages.whenIdle();
  return stages.check();
}

it('takes an outage through both stages, and quotes its events at the end', async () => {
  const goals = readGoals(join(import.meta.dirname, '..', '..', '..', '..'));
  const goal = goals.find(({ name }) => name === 'radio-station')!;
  const rules = await loadRules(goal.name);
  const harness = new GoalHarness(await loadReferences());
  const cluster = await setUpGoal(goal, rules, harness);
  const stages = openTestGoal(goal, rules, cluster.connection);
  const isRestored = async () => (await getSettledStatus(stages)).missing === undefined;
  const runTrial = async () => {
    await stages.proceed(stages.read()!);
    return getSettledStatus(stages);
  };
  expect(await stages.check()).toMatchObject({ index: 0, missing: expect.any(String) });

  await cluster.patch('deployments', 'ratings', { spec: { replicas: 0 } });
  expect(await cluster.waitFor(isRestored)).toBe(true);
  await cluster.patch('deployments', 'ratings', { spec: { replicas: 1 } });
  expect(await runTrial()).toMatchObject({
    index: 1,
    missing: expect.any(String),
    failure: expect.stringMatching(/preempted `stream-.*` to make room for `ratings-/),
  });

  const spec = { priorityClassName: 'deadline' };
  await cluster.patch('deployments', 'stream', { spec: { template: { spec } } });
  expect(await cluster.waitFor(isRestored)).toBe(true);
  expect(await runTrial()).toMatchObject({ state: 'over' });
  const quotes = [
    /^Preempted pod\/ratings-.*\(archive-/,
    /Created pod/,
    /^Preempted pod\/stream-.*\(ratings-/,
    /memory/,
  ];
  expect(harness.stageStore.read('evidence')).toEqual(
    quotes.map((quote) => expect.stringMatching(quote)),
  );
  expect(await isGoalSetUp(cluster)).toBe(true);
  // A version from before the stages stored none.
  harness.stageStore.clear();
  expect(await isGoalSetUp(cluster)).toBe(false);
});

describe('a later stage', () => {
  const objects = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: flour }';
  const goal = { name: 'mill', objects: '', laterStages: [{ task: '', hints: [], objects }] };
  const check = vi.fn<() => Promise<string | undefined>>();
  const prepare = vi.fn<(cluster: GoalCluster) => Promise<void>>();
  const rules = { check, laterStages: [{ prepare, check: async () => 'No bread.' }] };
  const second = { index: 1, state: 'open', missing: 'No bread.' };
  let cluster: GoalCluster;
  const open = () => openTestGoal(goal, rules, cluster.connection);
  beforeEach(async () => {
    check.mockReset().mockResolvedValue(undefined);
    prepare.mockReset().mockResolvedValue();
    cluster = await setUpGoal(goal, rules, new GoalHarness(await loadReferences()));
  });

  it('is set up once, when the stage before it is complete, and never goes back', async () => {
    check.mockResolvedValueOnce('No wind.');
    expect(await open().check()).toMatchObject({ index: 0, missing: 'No wind.' });
    expect(await cluster.get('configmaps', 'flour')).toBeUndefined();
    await Promise.all([getSettledStatus(open()), getSettledStatus(open())]);
    check.mockResolvedValue('No wind.');
    expect(await open().check()).toMatchObject(second);
    expect(await cluster.get('configmaps', 'flour')).toBeDefined();
    expect(prepare).toHaveBeenCalledOnce();
  });

  it('waits for the learner to retry a failed setup', async () => {
    prepare.mockRejectedValueOnce(new Error('No grain.'));
    const stages = open();
    const status = await getSettledStatus(stages);
    expect(status).toMatchObject({ index: 0, state: 'passed', failure: 'No grain.' });
    await stages.proceed(status);
    expect(await getSettledStatus(stages)).toMatchObject(second);
  });

  it('is set up by the next command if the learner quits meanwhile', async () => {
    const stages = open();
    await stages.check();
    await stages.interrupt();
    expect(stages.read()).toEqual({ goal: 'mill', index: 0, state: 'passed' });
    expect(await getSettledStatus(open())).toMatchObject(second);
  });

  it('is set up by the next command if the process was killed', async () => {
    const record = { goal: 'mill', index: 0, state: 'preparing', progress: '' } as const;
    cluster.connection.stageStore!.write('stage', record);
    expect(await getSettledStatus(open())).toMatchObject(second);
  });

  it("isn't set up because of a check that began before the learner started over", async () => {
    const slowCheck = Promise.withResolvers<undefined>();
    check.mockReturnValueOnce(slowCheck.promise).mockResolvedValue('No wind.');
    const stages = open();
    const stale = stages.check();
    await expect.poll(() => check).toHaveBeenCalled();
    await stages.send('start');
    slowCheck.resolve(undefined);
    await stale;
    expect(stages.read()).toEqual({ goal: 'mill', index: 0, state: 'open' });
  });

  it("isn't set up once the goal has been removed", async () => {
    await clearGoals(cluster.connection);
    expect((await getSettledStatus(open())).missing).toContain('To start over');
    expect(prepare).not.toHaveBeenCalled();
  });
});

describe('a trial on a cluster that never responds', () => {
  const store = createMemoryStageStore();
  const stopTrigger = vi.fn(async () => {});
  const trial = vi.fn(async (cluster: GoalCluster, report: (progress: string) => void) => {
    report('Flooding');
    await cluster.list('pods').catch(() => {});
    return undefined;
  });
  const connection = { request: () => new Promise(() => {}), stageStore: store };
  const open = () =>
    openTestGoal(
      { name: 'mill', objects: '' },
      { check: async () => undefined, trial, stopTrigger },
      connection as unknown as GoalConnection,
    );
  const ready = { goal: 'mill', index: 0, state: 'open' } as const;
  const running = { ...ready, state: 'trial', progress: 'Flooding' } as const;
  const interrupted = { ...ready, isInterrupted: true };
  beforeEach(() => {
    store.clear();
    store.write('stage', ready);
  });

  it('shows its progress to other commands, which start no second one', async () => {
    await open().proceed(ready);
    await open().proceed(ready);
    expect(await open().check()).toEqual(running);
    expect(trial).toHaveBeenCalledOnce();
  });

  it('fails when it is interrupted, and turns the trigger off', async () => {
    const stages = open();
    await stages.proceed(ready);
    await stages.interrupt();
    expect(stages.read()).toEqual(interrupted);
    expect(stopTrigger).toHaveBeenCalledOnce();
  });

  it('is ended by the next check if its process was killed', async () => {
    store.write('stage', running);
    expect(await open().check()).toMatchObject(interrupted);
    expect(stopTrigger).toHaveBeenCalledOnce();
  });

  it("has no result if the cluster stops, and its trigger is turned off once that's back", async () => {
    const view = vi.fn().mockRejectedValue(new UsageError('It has stopped.', 'Start it.'));
    const rules = { check: async () => undefined, trial: async () => 'No response.', stopTrigger };
    const stopping = { ...connection, view } as unknown as GoalConnection;
    const stages = openTestGoal({ name: 'mill', objects: '' }, rules, stopping);
    await stages.proceed(ready);
    await stages.whenIdle();
    await expect(stages.check()).rejects.toThrow('It has stopped.');
    expect(stopTrigger).not.toHaveBeenCalled();
    view.mockResolvedValue({});
    expect(await stages.check()).toMatchObject(interrupted);
    expect(stopTrigger).toHaveBeenCalledOnce();
  });

  it("doesn't touch the new cluster if the goal was restarted", async () => {
    const stages = open();
    await stages.proceed(ready);
    store.clear();
    await stages.interrupt();
    expect(store.read('stage')).toBeUndefined();
    expect(stopTrigger).not.toHaveBeenCalled();
  });
});

describe('a trial that sends no requests gets a signal', () => {
  const ready = { goal: 'mill', index: 0, state: 'open' } as const;

  async function startTrial() {
    const store = createMemoryStageStore();
    store.write('stage', ready);
    const started = Promise.withResolvers<AbortSignal>();
    async function trial({ connection }: GoalCluster) {
      started.resolve(connection.signal!);
      await once(connection.signal!, 'abort');
      return undefined;
    }
    const stages = openTestGoal(
      { name: 'mill', objects: '' },
      { check: async () => undefined, trial },
      { stageStore: store } as GoalConnection,
    );
    await stages.proceed(ready);
    return { store, stages, signal: await started.promise };
  }

  it('when the learner interrupts it', async () => {
    const { stages, signal } = await startTrial();
    expect(signal.aborted).toBe(false);
    void stages.interrupt();
    await expect.poll(() => signal.aborted).toBe(true);
  });

  it('when another command removes the goal', async () => {
    const { store, stages, signal } = await startTrial();
    store.clear();
    await expect.poll(() => signal.aborted).toBe(true);
    await stages.whenIdle();
    expect(store.read('stage')).toBeUndefined();
  });
});
