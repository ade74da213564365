import { ApiError, apiResources, conflict, type SchedulerPlugin } from 'course/kit';
import { expect, it } from 'vitest';
import { failed, placed, SchedulerHarness, thrownBy, unschedulable } from '../harness.ts';
import { fits, labelPlugin, pod, podLimitPlugin, rejected, scorePlugin } from '../objects.ts';

/**
 * Tests that a rejected binding frees the node and requeues the Pod, with a back-off that starts at
 * one second. `harness.schedule(nowMs)` picks a node and assumes the Pod there, which reserves its
 * place. `harness.bind(nowMs)` then sends the next binding to the apiserver.
 */
export function testRejectedBindings(): void {
  const alreadyAssigned = (key: string) => {
    const name = key.replace(/^.*\//, '');
    return conflict(apiResources.pods, name, `pod ${name} is already assigned to node "n9"`);
  };
  /** Rejects only the first binding. */
  const rejectOnce = () => {
    let rejectionsLeft = 1;
    return (name: string) => (rejectionsLeft-- > 0 ? alreadyAssigned(name) : undefined);
  };

  it('frees the node and retries the Pod after its back-off (rule 13)', () => {
    const harness = new SchedulerHarness([podLimitPlugin(1)], rejectOnce());
    harness.addNodes('n1');
    harness.addPods(0, 'dev/a');
    harness.schedule(0);
    expect(harness.bind(5)).toEqual(failed('dev/a', alreadyAssigned('dev/a').message));
    expect(harness.podsByNode()).toEqual({ n1: [] });
    expect(harness.bind(6), 'The Pod is no longer assumed').toBeUndefined();
    expect([1004, 1005].map((now) => harness.schedule(now))).toEqual([
      undefined,
      placed('dev/a', 'n1'),
    ]);
    expect(harness.bind(1006)).toEqual(placed('dev/a', 'n1'));
    expect(harness.bindings, 'The calls to `bind`').toEqual(['dev/a to n1', 'dev/a to n1']);
  });

  it('can pick a different node on the next attempt (rules 7 and 13)', () => {
    const nodeName: SchedulerPlugin = {
      name: 'NodeName',
      filter: ({ spec }, { node }) =>
        [undefined, '', node.metadata?.name].includes(spec?.nodeName)
          ? fits
          : rejected('Wrong node'),
    };
    const harness = new SchedulerHarness([nodeName, podLimitPlugin(1)], rejectOnce());
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.schedule(0);
    harness.bind(1);
    harness.changePod(pod('other', { nodeName: 'n1' }), 2);
    harness.addNodes('n2');
    expect(harness.schedule(5000), 'n1 is full, and n2 is new').toEqual(placed('a', 'n2'));
  });

  it('can pick the same node on the next attempt (rules 6 and 13)', () => {
    const harness = new SchedulerHarness([scorePlugin('LikesN1', { n1: 100 })], rejectOnce());
    harness.addNodes('n1', 'n2');
    harness.addPods(0, 'a');
    harness.schedule(0);
    harness.bind(1);
    expect(harness.schedule(5000), 'n1 still has the highest score').toEqual(placed('a', 'n1'));
  });

  it('keeps retrying a Pod however often its binding is rejected (rule 13)', () => {
    const harness = new SchedulerHarness([], alreadyAssigned);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.repeatCycle(20);
    expect(harness.bindings.length, 'Calls to `bind`').toBe(20);
  });

  it("retries a Pod that didn't fit once the slot is freed (rule 13)", () => {
    const harness = new SchedulerHarness([podLimitPlugin(1)], rejectOnce());
    harness.addNodes('n1');
    harness.addPods(0, 'a', 'b');
    expect(harness.schedule(2)).toEqual(placed('a', 'n1'));
    expect(harness.schedule(2)).toMatchObject({ reason: 'Unschedulable' });
    harness.bind(3);
    expect(harness.schedule(1002)).toEqual(placed('b', 'n1'));
  });

  it('counts each rejection as a failed attempt, so the back-off grows (rule 13)', () => {
    const harness = new SchedulerHarness([labelPlugin], alreadyAssigned);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    for (const now of [0, 1000]) {
      harness.schedule(now);
      harness.bind(now);
    }
    expect([2999, 3000].map((now) => harness.schedule(now))).toEqual([
      undefined,
      placed('a', 'n1'),
    ]);
  });

  it('treats every apiserver error as a rejection, not just a conflict (rule 13)', () => {
    const codes = [400, 401, 403, 404, 422, 429, 500, 503, 504];
    let error: ApiError;
    const harness = new SchedulerHarness([], () => error);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.schedule(0);
    for (const [i, code] of codes.entries()) {
      error = new ApiError({ code, message: `error ${code}` });
      expect(harness.bind(i * 10_000)).toEqual(failed('a', error.message));
      expect(harness.bindings.length, 'Calls to `bind`, one for each `bindOne`').toBe(i + 1);
      expect(harness.podsByNode(), "The Pod isn't on its node").toEqual({ n1: [] });
      expect(harness.schedule((i + 1) * 10_000), 'After its back-off').toEqual(placed('a', 'n1'));
    }
  });

  it('lets any other error propagate (rule 14)', () => {
    const harness = new SchedulerHarness([], () => new RangeError('a bug'));
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.schedule(0);
    expect(thrownBy(() => harness.bind(0))).toBe('RangeError: a bug');
  });

  it('binds a requeued Pod after those that were assumed in the meantime (rules 11 and 13)', () => {
    const harness = new SchedulerHarness([], rejectOnce());
    harness.addNodes('n1');
    harness.addPods(0, 'a', 'b');
    harness.schedule(2);
    harness.schedule(2);
    harness.bind(3);
    harness.addPods(4, 'c');
    for (const now of [5, 1003]) harness.schedule(now);
    for (const now of [1004, 1004, 1004]) harness.bind(now);
    expect(harness.bindings, 'The calls to `bind`').toEqual([
      'a to n1',
      'b to n1',
      'c to n1',
      'a to n1',
    ]);
  });

  it('handles a Deployment that outgrows its cluster until a node is added', () => {
    const harness = new SchedulerHarness([podLimitPlugin(2)]);
    harness.addNodes('n1');
    harness.addPods(0, 'w1', 'w2', 'w3', 'w4');
    const fullMessage = '0/1 nodes are available: 1 Too many pods.';
    expect([10, 10, 10, 10].map((now) => harness.schedule(now))).toEqual([
      placed('w1', 'n1'),
      placed('w2', 'n1'),
      unschedulable('w3', fullMessage),
      unschedulable('w4', fullMessage),
    ]);
    for (const now of [20, 20]) harness.bind(now);
    harness.addNodes('n2');
    expect([1009, 1010, 1010].map((now) => harness.schedule(now))).toEqual([
      undefined,
      placed('w3', 'n2'),
      placed('w4', 'n2'),
    ]);
    for (const now of [1011, 1011]) harness.bind(now);
    expect(harness.bindings, 'The calls to `bind`').toEqual([
      'w1 to n1',
      'w2 to n1',
      'w3 to n2',
      'w4 to n2',
    ]);
  });

  it('handles another scheduler getting there first', () => {
    const harness = new SchedulerHarness([podLimitPlugin(1)], (name) =>
      name === 'a' ? alreadyAssigned(name) : undefined,
    );
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    expect(harness.schedule(1)).toEqual(placed('a', 'n1'));
    expect(harness.bind(2)).toMatchObject({ reason: 'SchedulerError' });
    harness.addNodes('n9');
    harness.changePod(pod('a', { nodeName: 'n9' }), 3);
    harness.addPods(4, 'b');
    expect(harness.schedule(5000), 'a has a node, so b is next').toEqual(placed('b', 'n1'));
    harness.bind(5000);
    expect(harness.schedule(10_000)).toBeUndefined();
    expect(harness.podsByNode()).toEqual({ n1: ['b'], n9: ['a'] });
  });
}
