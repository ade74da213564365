// Tests the scheduler's handling of Pod and node events. The stub provides it, so no learner code
// is tested here.
import { type Pod, type SchedulerPlugin, seededRandom } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { fits, node, pod, podLimitPlugin, rejected } from './objects.ts';
import { fitErrorMessage, Scheduler } from './reference.ts';

// Creates a scheduler that has already been notified of node `n1` and these Pods.

function createScheduler(
  plugins: SchedulerPlugin[],
  pods: readonly Pod[],
  schedulerName?: string,
): Scheduler {
  const random = seededRandom(1);
  const options = { plugins, random, bind: () => {}, ...(schedulerName && { schedulerName }) };
  const scheduler = new Scheduler(options);
  scheduler.nodeChanged(node('n1'));
  for (const [i, each] of pods.entries()) scheduler.podChanged(each, i);
  return scheduler;
}

const terminatingPod = (name: string): Pod => ({
  ...pod(name),
  metadata: { ...pod(name).metadata, deletionTimestamp: '2026-01-01T00:00:00Z' },
});
const scheduleAll = (scheduler: Scheduler, now: number) => {
  const names: string[] = [];
  for (;;) {
    const outcome = scheduler.scheduleOne(now);
    if (!outcome) return names;
    names.push(outcome.pod);
  }
};

describe('queueing Pods', () => {
  it("queues only this scheduler's Pods that have no node and aren't being deleted", () => {
    const pods = [
      pod('placed', { nodeName: 'n1' }),
      terminatingPod('leaving'),
      pod('plain'),
      pod('other', { schedulerName: 'mine' }),
      { metadata: { name: 'bare' } },
      pod('named', { schedulerName: 'default-scheduler' }),
    ];
    expect(scheduleAll(createScheduler([], pods), 9)).toEqual([
      'default/plain',
      'bare',
      'default/named',
    ]);
    expect(scheduleAll(createScheduler([], pods, 'mine'), 9)).toEqual(['default/other']);
  });

  it("removes a queued Pod once it's deleted, terminating, assigned or finished", () => {
    const names = ['gone', 'leaving', 'placed', 'ended'];
    const scheduler = createScheduler(
      [],
      names.map((name) => pod(name)),
    );
    scheduler.podDeleted(pod('gone'));
    scheduler.podChanged(terminatingPod('leaving'), 5);
    scheduler.podChanged(pod('placed', { nodeName: 'n1' }), 5);
    scheduler.podChanged({ ...pod('ended'), status: { phase: 'Failed' } }, 5);
    expect(scheduleAll(scheduler, 6)).toEqual([]);
    expect(scheduler.nodeInfos()[0]?.pods).toEqual([pod('placed', { nodeName: 'n1' })]);
  });
});

describe('cluster events', () => {
  it('retries waiting Pods when an assigned Pod finishes or is deleted', () => {
    for (const phase of ['Succeeded', 'Failed', undefined]) {
      const old = pod('old', { nodeName: 'n1' });
      const scheduler = createScheduler([podLimitPlugin(1)], [old, pod('web')]);
      expect(scheduler.scheduleOne(2)).toMatchObject({ reason: 'Unschedulable' });
      if (phase) scheduler.podChanged({ ...old, status: { phase } }, 3);
      else scheduler.podDeleted(old);
      expect(scheduler.scheduleOne(2000), phase).toMatchObject({ nodeName: 'n1' });
    }
  });

  it('fires AssignedPodAdd only the first time a Pod is seen with a node, assumed or not', () => {
    const needsNeighbors: SchedulerPlugin = {
      name: 'Friends',
      events: ['AssignedPodAdd'],
      filter: ({ metadata }, { pods }) =>
        pods.length > 1 || metadata?.name === 'first' ? fits : rejected('No friends here'),
    };
    const first = pod('first', { nodeName: 'n1' });
    const scheduler = createScheduler([needsNeighbors], [pod('first'), pod('web')]);
    expect(scheduleAll(scheduler, 2)).toEqual(['default/first', 'default/web']);
    expect(scheduleAll(scheduler, 2000), 'Assuming a Pod does not fire an event').toEqual([]);
    scheduler.podChanged(first, 2001);
    expect(scheduleAll(scheduler, 2001)).toEqual(['default/web']);
    scheduler.podChanged(first, 2002);
    expect(scheduleAll(scheduler, 9000)).toEqual([]);
    scheduler.podChanged(pod('third', { nodeName: 'n1' }), 9000);
    expect(scheduler.scheduleOne(9000)).toMatchObject({ nodeName: 'n1' });
  });

  it('fires NodeDelete only for a known node', () => {
    const needsSingleNode: SchedulerPlugin = {
      name: 'Lonely',
      events: ['NodeDelete'],
      filter: (_pod, _node, all) => (all.length === 1 ? fits : rejected('Not alone')),
    };
    const scheduler = createScheduler([needsSingleNode], [pod('web')]);
    scheduler.nodeChanged(node('n2'));
    expect(scheduler.scheduleOne(0)).toMatchObject({ reason: 'Unschedulable' });
    scheduler.nodeDeleted(node('n3'));
    expect(scheduler.scheduleOne(1000)).toBeUndefined();
    scheduler.nodeDeleted(node('n1'));
    expect(scheduler.scheduleOne(1000)).toMatchObject({ nodeName: 'n2' });
  });
});

describe('fitErrorMessage', () => {
  it('counts each reason and sorts the resulting strings', () => {
    const many = Array.from({ length: 10 }, () => rejected('many'));
    expect(fitErrorMessage([rejected('few', 'rare'), rejected('few'), ...many])).toBe(
      '0/12 nodes are available: 1 rare, 10 many, 2 few.',
    );
  });

  it('handles rejections without a reason', () => {
    expect(fitErrorMessage([rejected(), rejected()])).toBe('0/2 nodes are available:');
  });
});
