import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { GoalCluster, type GoalConnection } from '../goal-cluster.ts';
import { loadRules } from '../load-rules.ts';
import { readGoals } from '../read-goals.ts';
import { setUpGoal } from '../set-up-goal.ts';
import { GoalHarness } from '../testing/goal-harness.ts';
import { createMemoryOutageStore } from '../testing/memory-outage-store.ts';
import { Outage } from './outage.ts';

it('takes an outage through both stages, and quotes its events at the end', async () => {
  const goals = readGoals(join(import.meta.dirname, '..', '..', '..', '..'));
  const goal = goals.find(({ name }) => name === 'radio-station')!;
  const rules = await loadRules(goal.name);
  const cluster = await setUpGoal(goal, rules, new GoalHarness(await loadReferences()));
  const outage = new Outage(cluster, rules.check, rules.outage!);
  const waitUntilRestored = async () =>
    expect(await cluster.waitFor(async () => (await outage.getStatus()).stage === 'prevent')).toBe(
      true,
    );
  expect(await outage.getStatus()).toMatchObject({ stage: 'restore' });
  expect(outage.isAnnounced).toBe(false);

  await cluster.patch('deployments', 'ratings', { spec: { replicas: 0 } });
  await waitUntilRestored();
  expect(outage.isAnnounced).toBe(true);
  await cluster.patch('deployments', 'ratings', { spec: { replicas: 1 } });
  expect(await outage.runTrial()).toMatchObject({
    stage: 'restore',
    failure: expect.stringMatching(/preempted `stream-.*` to make room for `ratings-/),
  });

  const spec = { priorityClassName: 'deadline' };
  await cluster.patch('deployments', 'stream', { spec: { template: { spec } } });
  await waitUntilRestored();
  const quotes = [
    /^Preempted pod\/ratings-.*\(archive-/,
    /Created pod/,
    /^Preempted pod\/stream-.*\(ratings-/,
    /memory/,
  ];
  expect(await outage.runTrial()).toMatchObject({
    stage: 'over',
    causes: quotes.map((quote) => ({ evidence: expect.stringMatching(quote) })),
  });
});

describe('a trial on a cluster that never responds', () => {
  const store = createMemoryOutageStore();
  const stopTrigger = vi.fn(async () => {});
  const trial = vi.fn(async (cluster: GoalCluster, report: (progress: string) => void) => {
    report('Flooding');
    await cluster.list('pods').catch(() => {});
    return undefined;
  });
  const connection = { request: () => new Promise(() => {}), throwaway: { outageStore: store } };
  const cluster = new GoalCluster('mill', connection as unknown as GoalConnection);
  const rules = { challenge: 'Survive.', trial, stopTrigger, causes: [] };
  const open = () => new Outage(cluster, async () => undefined, rules);
  const interrupted = { stage: 'prevent', failure: expect.stringContaining('interrupted') };
  beforeEach(() => {
    store.clear();
    vi.clearAllMocks();
  });

  it('shows its progress to other commands, which start no second one', async () => {
    void open().runTrial();
    expect(await open().runTrial()).toEqual({ stage: 'trial', progress: 'Flooding' });
    expect(trial).toHaveBeenCalledOnce();
  });

  it('fails when it is interrupted, and turns the trigger off', async () => {
    const controller = new AbortController();
    const result = open().runTrial(undefined, controller.signal);
    controller.abort();
    expect(await result).toMatchObject(interrupted);
    expect(stopTrigger).toHaveBeenCalledOnce();
  });

  it('is ended by the next check if its process was killed', async () => {
    store.write('trial', { state: 'running', progress: 'Flooding' });
    expect(await open().getStatus()).toMatchObject(interrupted);
    expect(stopTrigger).toHaveBeenCalledOnce();
  });

  it("doesn't touch the new cluster if the goal was restarted", async () => {
    const controller = new AbortController();
    const result = open().runTrial(undefined, controller.signal);
    store.clear();
    controller.abort();
    await result;
    expect(store.read('trial')).toBeUndefined();
    expect(stopTrigger).not.toHaveBeenCalled();
  });
});
