import type { SchedulerPlugin, SchedulingEvent } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { eventPlugin, pod } from './objects.ts';
import { backoffMs, SchedulingQueue } from './reference.ts';

// Tests the scheduling queue. The stub provides it, so no learner code is tested here, but every
// solution relies on it.

type Call = (queue: SchedulingQueue) => unknown;

function queueAfter(plugins: SchedulerPlugin[], ...calls: Call[]): SchedulingQueue {
  const queue = new SchedulingQueue(plugins);
  for (const call of calls) call(queue);
  return queue;
}

const add =
  (name: string, now: number, priority?: number): Call =>
  (queue) =>
    queue.add(pod(name, priority === undefined ? {} : { priority }), now);
const pop =
  (now: number): Call =>
  (queue) =>
    queue.pop(now);
const requeue =
  (name: string, rejectedBy: readonly string[], now: number): Call =>
  (queue) =>
    queue.requeue(`default/${name}`, rejectedBy, now);
const move =
  (event: SchedulingEvent): Call =>
  (queue) =>
    queue.move(event);
const remove =
  (name: string): Call =>
  (queue) =>
    queue.delete(`default/${name}`);

/** Pops `count` times and returns the Pod names. */
function popNames(queue: SchedulingQueue, now: number, count: number): (string | undefined)[] {
  return Array.from({ length: count }, () => queue.pop(now)?.pod.metadata?.name);
}

/** Returns which part of the queue a Pod is in at each of the given times. */
function statesAt(queue: SchedulingQueue, name: string, ...times: number[]): unknown[] {
  return times.map((now) => queue.where(`default/${name}`, now));
}

describe('queue order', () => {
  it('returns nothing from an empty queue', () => {
    const queue = queueAfter([]);
    expect(queue.pop(0)).toBeUndefined();
    expect(queue.where('default/a', 0)).toBeUndefined();
  });

  it('returns the Pod as it was added, with an attempt count of 1', () => {
    const queue = queueAfter([], add('a', 0, 7));
    expect(queue.where('default/a', 0)).toBe('active');
    expect(queue.pop(0)).toEqual({ pod: pod('a', { priority: 7 }), attempts: 1 });
  });

  it('pops Pods of equal priority in the order they were added', () => {
    const queue = queueAfter([], add('b', 0), add('c', 1), add('a', 2));
    expect(popNames(queue, 5, 4)).toEqual(['b', 'c', 'a', undefined]);
  });

  it('pops higher priorities first, and treats a missing priority as 0', () => {
    const queue = queueAfter(
      [],
      ...[add('none', 0), add('low', 1, -5), add('high', 2, 1000), add('zero', 3, 0)],
    );
    expect(popNames(queue, 5, 4)).toEqual(['high', 'none', 'zero', 'low']);
  });

  it("marks a popped Pod as in flight and doesn't return it again", () => {
    const queue = queueAfter([], add('a', 0), pop(0));
    expect(queue.where('default/a', 60_000)).toBe('in-flight');
    expect(queue.pop(60_000), 'A second pop, a minute later').toBeUndefined();
  });

  it('replaces a queued Pod with its newer version, keeping its timestamp', () => {
    const queue = queueAfter([], add('a', 0), add('b', 1), add('a', 2));
    expect(popNames(queue, 5, 3)).toEqual(['a', 'b', undefined]);
    const raised = queueAfter([], add('a', 0), add('b', 1), add('b', 2, 10));
    expect(popNames(raised, 5, 3), 'b was added again with priority 10').toEqual([
      'b',
      'a',
      undefined,
    ]);
  });

  it('leaves an updated Pod in flight, and uses the new version for the next attempt', () => {
    const queue = queueAfter([], add('a', 0), pop(0), add('a', 1, 3));
    expect(queue.where('default/a', 1)).toBe('in-flight');
    queue.requeue('default/a', [], 2);
    expect(queue.pop(1002)).toEqual({ pod: pod('a', { priority: 3 }), attempts: 2 });
  });

  it("forgets a deleted Pod, whether it's queued or in flight", () => {
    const queue = queueAfter([], add('a', 0), remove('a'), remove('x'));
    expect(queue.pop(0)).toBeUndefined();
    const inFlight = queueAfter([], ...[add('a', 0), pop(0), remove('a'), requeue('a', [], 1)]);
    expect(statesAt(inFlight, 'a', 1, 60_000), 'Deleted during its attempt, then requeued').toEqual(
      [undefined, undefined],
    );
  });

  it('treats a Pod that is deleted and added again as new', () => {
    const queue = queueAfter(
      [],
      ...[add('a', 0), pop(0), requeue('a', [], 1), remove('a'), add('a', 2)],
    );
    expect(queue.pop(2)).toEqual({ pod: pod('a'), attempts: 1 });
  });

  it("ignores a requeue of a Pod that isn't in flight", () => {
    const queue = queueAfter([eventPlugin('Room')], add('a', 0), requeue('a', ['Room'], 1));
    expect(statesAt(queue, 'a', 1)).toEqual(['active']);
  });
});

describe('back-off', () => {
  it('starts at 1 s and doubles, up to 10 s', () => {
    expect([0, 1, 2, 3, 4, 5, 6, 100, 5000].map(backoffMs)).toEqual([
      0, 1000, 2000, 4000, 8000, 10_000, 10_000, 10_000, 10_000,
    ]);
  });

  it('makes a failed Pod active at the exact millisecond its back-off ends', () => {
    const queue = queueAfter([], add('a', 0), pop(10), requeue('a', [], 50));
    expect(statesAt(queue, 'a', 50, 1049, 1050)).toEqual(['backoff', 'backoff', 'active']);
    expect(queue.pop(1049)).toBeUndefined();
    expect(queue.pop(1050)).toEqual({ pod: pod('a'), attempts: 2 });
  });

  it('doubles with each attempt, measured from the end of that attempt', () => {
    const queue = queueAfter(
      [],
      ...[add('a', 0), pop(0), requeue('a', [], 0), pop(1000), requeue('a', [], 1500)],
    );
    expect(statesAt(queue, 'a', 3499, 3500)).toEqual(['backoff', 'active']);
  });

  it('lets other Pods go first, even those with a lower priority', () => {
    const queue = queueAfter(
      [],
      ...[add('high', 0, 9), pop(0), requeue('high', [], 1), add('low', 2, 1)],
    );
    expect(popNames(queue, 3, 2)).toEqual(['low', undefined]);
  });

  it('orders a returning Pod by the time it was requeued', () => {
    const queue = queueAfter(
      [],
      ...[add('early', 0), pop(0), requeue('early', [], 100), add('late', 50), add('last', 150)],
    );
    expect(popNames(queue, 2000, 3)).toEqual(['late', 'early', 'last']);
  });
});

describe('unschedulable Pods', () => {
  const plugins = [
    eventPlugin('Room', 'AssignedPodDelete', 'NodeAdd'),
    eventPlugin('Label', 'NodeUpdate'),
  ];
  const afterRejection = (rejectedBy: string[], ...laterCalls: Call[]) =>
    queueAfter(plugins, add('a', 0), pop(0), requeue('a', rejectedBy, 0), ...laterCalls);

  it('stay unschedulable after their back-off ends', () => {
    const queue = afterRejection(['Room']);
    expect(statesAt(queue, 'a', 0, 1000, 60_000)).toEqual([
      'unschedulable',
      'unschedulable',
      'unschedulable',
    ]);
    expect(queue.pop(60_000)).toBeUndefined();
  });

  it('are retried only on an event that the rejecting plugin declares', () => {
    expect(statesAt(afterRejection(['Room'], move('NodeUpdate')), 'a', 1000), 'NodeUpdate').toEqual(
      ['unschedulable'],
    );
    expect(statesAt(afterRejection(['Room'], move('NodeAdd')), 'a', 1000), 'NodeAdd').toEqual([
      'active',
    ]);
    expect(
      statesAt(afterRejection(['Label'], move('NodeAdd')), 'a', 1000),
      'Rejected by Label',
    ).toEqual(['unschedulable']);
  });

  it('still wait out their back-off after such an event', () => {
    const queue = afterRejection(['Room'], move('AssignedPodDelete'));
    expect(statesAt(queue, 'a', 999, 1000)).toEqual(['backoff', 'active']);
    expect(queue.pop(999)).toBeUndefined();
    expect(queue.pop(1000)?.attempts).toBe(2);
  });

  it('are retried if any of the rejecting plugins declares the event', () => {
    const queue = afterRejection(['Room', 'Label'], move('NodeUpdate'));
    expect(statesAt(queue, 'a', 1000)).toEqual(['active']);
  });

  it('are retried on any event if the plugin has no events field', () => {
    const testPlugins = [{ name: 'Any' }, eventPlugin('None')];
    const rejectedBy = (name: string) =>
      queueAfter(testPlugins, add('a', 0), pop(0), requeue('a', [name], 0), move('NodeDelete'));
    expect(statesAt(rejectedBy('Any'), 'a', 1000), 'Rejected by a plugin without `events`').toEqual(
      ['active'],
    );
    expect(
      statesAt(rejectedBy('None'), 'a', 1000),
      'Rejected by a plugin with `events: []`',
    ).toEqual(['unschedulable']);
  });

  it('still need some event if the plugin has no events field', () => {
    const queue = queueAfter([{ name: 'Any' }], add('a', 0), pop(0), requeue('a', ['Any'], 0));
    expect(statesAt(queue, 'a', 1000)).toEqual(['unschedulable']);
  });

  it('are retried only if the event could help them', () => {
    const queue = queueAfter(
      plugins,
      ...[add('a', 0), add('b', 1), pop(1), pop(1)],
      ...[requeue('a', ['Room'], 2), requeue('b', ['Label'], 3), move('NodeUpdate')],
    );
    expect(popNames(queue, 5000, 2)).toEqual(['b', undefined]);
  });

  it('are retried without an event after more than 5 minutes', () => {
    const queue = afterRejection(['Room']);
    expect(statesAt(queue, 'a', 300_000, 300_001)).toEqual(['unschedulable', 'active']);
    expect(queue.pop(300_001)?.attempts).toBe(2);
  });

  it('measure those 5 minutes from their last attempt', () => {
    const queue = afterRejection(['Room'], pop(300_001), requeue('a', ['Room'], 300_002));
    expect(statesAt(queue, 'a', 302_003, 600_002, 600_003)).toEqual([
      'unschedulable',
      'unschedulable',
      'active',
    ]);
  });

  it('are retried for an event that arrived during the attempt', () => {
    const queue = queueAfter(
      plugins,
      ...[add('a', 0), pop(0), move('NodeAdd'), requeue('a', ['Room'], 5)],
    );
    expect(statesAt(queue, 'a', 5, 1005), 'NodeAdd came between pop and requeue').toEqual([
      'backoff',
      'active',
    ]);
    const other = queueAfter(
      plugins,
      ...[add('a', 0), pop(0), move('NodeAdd'), requeue('a', ['Label'], 5)],
    );
    expect(statesAt(other, 'a', 1005), 'Label does not wait for NodeAdd').toEqual([
      'unschedulable',
    ]);
  });

  it("aren't retried for an event that arrived before the attempt", () => {
    const queue = queueAfter(
      plugins,
      ...[add('a', 0), pop(0), move('NodeAdd'), requeue('a', [], 5), move('NodeAdd')],
      ...[pop(1005), requeue('a', ['Room'], 1010)],
    );
    expect(statesAt(queue, 'a', 60_000)).toEqual(['unschedulable']);
  });

  it('wait only for their back-off if no plugin rejected them', () => {
    expect(statesAt(afterRejection([]), 'a', 999, 1000)).toEqual(['backoff', 'active']);
  });
});
