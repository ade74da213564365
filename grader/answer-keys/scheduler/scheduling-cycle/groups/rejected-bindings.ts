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
    harness
      .expectBind(5, 'The first call to bind throws an ApiError (409 Conflict)')
      .toEqual(failed('dev/a', alreadyAssigned('dev/a').message));
    harness.expectPodsByNode(
      { n1: [] },
      'The binding was rejected, so dev/a must no longer be on n1',
    );
    harness
      .expectBind(6, 'The binding was rejected, so no Pod is assumed any more')
      .toBeUndefined();
    const note =
      'The Pod must be requeued with [] at time 5, when its binding was rejected. Its back-off then ends at 1005';
    harness.expectSchedule(1004, note).toBeUndefined();
    harness
      .expectSchedule(
        1005,
        `${note}. A Pod that was already deleted from the queue can't be requeued`,
      )
      .toEqual(placed('dev/a', 'n1'));
    harness.expectBind(1006, 'The second call to bind succeeds').toEqual(placed('dev/a', 'n1'));
    harness.expectBindings(
      ['dev/a to n1', 'dev/a to n1'],
      'Rule 11: Each of the two attempts needs exactly one call to bind',
    );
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
    harness
      .expectSchedule(
        5000,
        "The binding to n1 was rejected, and n1 is now full. The plugin NodeName accepts n2, unless the queued Pod's spec.nodeName names another node",
      )
      .toEqual(placed('a', 'n2'));
  });

  it('can pick the same node on the next attempt (rules 6 and 13)', () => {
    const harness = new SchedulerHarness([scorePlugin('LikesN1', { n1: 100 })], rejectOnce());
    harness.addNodes('n1', 'n2');
    harness.addPods(0, 'a');
    harness.schedule(0);
    harness.bind(1);
    harness
      .expectSchedule(
        5000,
        'Rule 13: The binding to n1 was rejected, but n1 still has the highest score',
      )
      .toEqual(placed('a', 'n1'));
  });

  it('keeps retrying a Pod however often its binding is rejected (rule 13)', () => {
    const harness = new SchedulerHarness([], alreadyAssigned);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.repeatCycle(20);
    expect(
      harness.bindings.length,
      'Every binding is rejected, and the back-off is over before each of the 20 rounds. Compared: the number of calls to bind',
    ).toBe(20);
  });

  it("retries a Pod that didn't fit once the slot is freed (rule 13)", () => {
    const harness = new SchedulerHarness([podLimitPlugin(1)], rejectOnce());
    harness.addNodes('n1');
    harness.addPods(0, 'a', 'b');
    harness
      .expectSchedule(2, 'Rule 7: The only node has room for one Pod')
      .toEqual(placed('a', 'n1'));
    harness
      .expectSchedule(
        2,
        'Rules 7 and 8: The only node has room for one Pod, and `a` is assumed on it',
      )
      .toMatchObject({ reason: 'Unschedulable' });
    harness.bind(3);
    harness
      .expectSchedule(
        1002,
        'The binding of `a` was rejected, which frees n1 for `b`. The back-off of `b` ends at 1002',
      )
      .toEqual(placed('b', 'n1'));
  });

  it('counts each rejection as a failed attempt, so the back-off grows (rule 13)', () => {
    const harness = new SchedulerHarness([labelPlugin], alreadyAssigned);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    for (const now of [0, 1000]) {
      harness.schedule(now);
      harness.bind(now);
    }
    const note =
      'Every binding is rejected, so the Pod must be requeued with [] and wait only for its back-off: from time 0 to 1000, and then from 1000 to 3000';
    harness.expectSchedule(2999, note).toBeUndefined();
    harness.expectSchedule(3000, note).toEqual(placed('a', 'n1'));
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
      const note = `The apiserver rejects the binding with an ApiError ${code}`;
      harness.expectBind(i * 10_000, note).toEqual(failed('a', error.message));
      expect(
        harness.bindings.length,
        'Rule 11: Each bindOne must call bind once. Compared: the number of calls to bind',
      ).toBe(i + 1);
      harness.expectPodsByNode({ n1: [] }, note);
      harness
        .expectSchedule(
          (i + 1) * 10_000,
          `${note}. Ten seconds later, the back-off is over, so the Pod must be retried`,
        )
        .toEqual(placed('a', 'n1'));
    }
  });

  it('lets any other error propagate (rule 14)', () => {
    const harness = new SchedulerHarness([], () => new RangeError('a bug'));
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.schedule(0);
    expect(
      thrownBy(() => harness.bind(0)),
      "The bind function throws a RangeError, which isn't an ApiError. Compared: what bindOne throws",
    ).toBe('RangeError: a bug');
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
    harness.expectBindings(
      ['a to n1', 'b to n1', 'c to n1', 'a to n1'],
      'The first binding of `a` is rejected. By the time its back-off ends, `b` and `c` are ahead of it',
    );
  });

  it('handles a Deployment that outgrows its cluster until a node is added', () => {
    const harness = new SchedulerHarness([podLimitPlugin(2)]);
    harness.addNodes('n1');
    harness.addPods(0, 'w1', 'w2', 'w3', 'w4');
    const fullMessage = '0/1 nodes are available: 1 Too many pods.';
    for (const name of ['w1', 'w2'])
      harness.expectSchedule(10, 'Rule 7: n1 has room for two Pods').toEqual(placed(name, 'n1'));
    for (const name of ['w3', 'w4'])
      harness.expectSchedule(10, 'Rule 8: n1 is full').toEqual(unschedulable(name, fullMessage));
    for (const now of [20, 20]) harness.bind(now);
    harness.addNodes('n2');
    const note = 'Rule 8: The new node has room for w3 and w4, whose back-off ends at 1010';
    harness.expectSchedule(1009, note).toBeUndefined();
    for (const name of ['w3', 'w4']) harness.expectSchedule(1010, note).toEqual(placed(name, 'n2'));
    for (const now of [1011, 1011]) harness.bind(now);
    harness.expectBindings(
      ['w1 to n1', 'w2 to n1', 'w3 to n2', 'w4 to n2'],
      'Rule 11: Each of the four Pods must be bound once',
    );
  });

  it('handles another scheduler getting there first', () => {
    const harness = new SchedulerHarness([podLimitPlugin(1)], (name) =>
      name === 'a' ? alreadyAssigned(name) : undefined,
    );
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness
      .expectSchedule(1, 'Rule 7: The only node has room for one Pod')
      .toEqual(placed('a', 'n1'));
    harness.expectBind(2, 'Rule 13: The apiserver rejects the binding of `a`').toMatchObject({
      reason: 'SchedulerError',
    });
    harness.addNodes('n9');
    harness.changePod(pod('a', { nodeName: 'n9' }), 3);
    harness.addPods(4, 'b');
    harness
      .expectSchedule(5000, 'Rule 13: Another scheduler placed `a` on n9, so n1 is free for `b`')
      .toEqual(placed('b', 'n1'));
    harness.bind(5000);
    harness
      .expectSchedule(10_000, 'Rule 12: Both Pods have a node, so the queue must be empty')
      .toBeUndefined();
    harness.expectPodsByNode(
      { n1: ['b'], n9: ['a'] },
      'Rules 12 and 13: The Pod `b` was bound to n1, and another scheduler placed `a` on n9',
    );
  });
}
