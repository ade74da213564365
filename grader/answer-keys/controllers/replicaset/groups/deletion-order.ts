import type { Pod } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { podsToDelete } from '#exercise/controllers/replicaset';
import { attachCalls, batch, copyBack } from '#suite';
import { deletionOrder, isSameRanking, type RandomPod, randomPod } from '../model.ts';
import { hoursAgo, nameOf, pod, secondsAgo, startMs, unwrapOutcomes } from '../objects.ts';
import { expectPodsToDelete, explainOrder } from './expect-pods-to-delete.ts';

/**
 * Tests the order in which `podsToDelete` picks Pods when a ReplicaSet scales down. The first
 * difference decides: no node, then the earlier phase, then not being ready, then
 * `comparePodWorth`. The `related` Pods determine how crowded each node is, and `cost` is the
 * pod-deletion-cost annotation.
 */
export function testDeletionOrder(): void {
  describe('Deletion order', () => {
    /** Passes the two Pods in both orders, so returning the input unsorted doesn't pass. */
    function expectFirst(first: Pod, second: Pod, related: readonly Pod[] = []): void {
      const message = `Rule 11: ${explainOrder(first, second)}`;
      const orders = [
        [first, second],
        [second, first],
      ];
      expectPodsToDelete(
        orders.map((pods) => ({ pods, related, count: 1, expectedNames: [nameOf(first)] })),
        message,
      );
    }

    const running = (name: string, attributes: Parameters<typeof pod>[1] = {}) =>
      pod(name, { phase: 'Running', node: 'n1', ...attributes });
    const ready = (name: string, attributes: Parameters<typeof pod>[1] = {}) =>
      running(name, { ready: hoursAgo(5), created: hoursAgo(9), ...attributes });

    it("deletes a Pod without a node before one with a node, even if it's ready (rule 11)", () => {
      expectFirst(pod('no-node', { phase: 'Running', ready: hoursAgo(9) }), running('placed'));
      expectFirst(
        pod('empty-node', { phase: 'Running', node: '' }),
        running('placed', { phase: 'Pending' }),
      );
    });

    it('deletes Pending (or no phase) first, then Unknown, then Running (rule 11)', () => {
      const pending = running('a', { phase: 'Pending' });
      const unknown = running('c', { phase: 'Unknown' });
      expectFirst(pending, unknown);
      expectFirst(unknown, running('b'));
      expectFirst(pending, running('b'));
      expectFirst(pod('d', { node: 'n1' }), unknown);
    });

    it("doesn't rank Pods by which node they're on (rule 11)", () => {
      expectFirst(running('a', { phase: 'Pending', node: 'n9' }), running('b'));
      expectFirst(running('a', { phase: 'Pending' }), running('b', { node: 'n9' }));
    });

    it('compares the phase before readiness (rule 11)', () => {
      expectFirst(pod('b', { phase: 'Unknown', node: 'n1', ready: hoursAgo(1) }), running('a'));
    });

    it("deletes a Pod that isn't ready before one that is (rule 11)", () => {
      expectFirst(running('b', { created: hoursAgo(9) }), ready('a', { created: hoursAgo(1) }));
    });

    it('compares readiness before calling comparePodWorth (rule 11)', () => {
      expectFirst(running('b', { cost: '100', ready: false }), ready('a', { cost: '-100' }));
    });

    it('breaks ties with comparePodWorth: deletion cost, node crowding and age (rule 11)', () => {
      expectFirst(ready('cheap'), ready('costs-1', { cost: '1' }));
      const related = [ready('r1', { node: 'n2' }), ready('r2', { node: 'n2' }), ready('r3')];
      expectFirst(
        ready('crowded', { node: 'n2' }),
        ready('alone', { ready: hoursAgo(1) }),
        related,
      );
      expectFirst(ready('2-hours', { ready: hoursAgo(2) }), ready('5-hours'));
    });

    it('moves on to the next criterion on a tie, whatever the tied value (rule 11)', () => {
      const [cheap, expensive] = [{ cost: '-1' }, { cost: '1' }];
      expectFirst(
        pod('a', { phase: 'Pending', ...expensive }),
        pod('b', { phase: 'Running', ...cheap }),
      );
      expectFirst(
        pod('cheap', { phase: 'Pending', ...cheap }),
        pod('dear', { phase: 'Pending', ...expensive }),
      );
      for (const phase of ['Pending', 'Unknown', 'Running']) {
        expectFirst(running('b', { phase, ...expensive }), ready('a', { phase, ...cheap }));
        expectFirst(
          running('cheap', { phase, ...cheap }),
          running('dear', { phase, ...expensive }),
        );
      }
    });

    it('treats an empty nodeName as no node, and no phase as Pending (rule 11)', () => {
      for (const attributes of [{ node: '' }, { phase: 'Pending' }]) {
        expectFirst(pod('cheap', attributes), pod('costs-1', { cost: '1' }));
        expectFirst(pod('cheap'), pod('costs-1', { ...attributes, cost: '1' }));
      }
    });

    it("counts only active Pods toward a node's crowding (rule 11)", () => {
      const finished = ['Failed', 'Succeeded'].map((phase, i) =>
        running(`r${i + 1}`, { phase, node: 'n2' }),
      );
      const terminating = running('r3', { deleted: secondsAgo(1), node: 'n2' });
      const related = [...finished, terminating, pod('r4', { phase: 'Pending', node: 'n1' })];
      expectFirst(ready('crowded'), ready('alone', { node: 'n2' }), related);
    });

    it('honors all of comparePodWorth: negative costs, restarts and creation time (rule 11)', () => {
      expectFirst(
        ready('costs-minus-1', { cost: '-1' }),
        ready('costs-nothing', { ready: hoursAgo(1) }),
      );
      expectFirst(
        ready('restarted', { restarts: [0, 2], uid: 'u2' }),
        ready('steady', { restarts: [1], uid: 'u1' }),
      );
      expectFirst(
        ready('young', { created: hoursAgo(6), uid: 'u2' }),
        ready('old', { created: hoursAgo(99), uid: 'u1' }),
      );
    });

    it('returns the requested number of Pods in order, or all of them if there are fewer (rule 12)', () => {
      const pods = [ready('d'), running('c'), pod('b', { phase: 'Pending', node: 'n1' }), pod('a')];
      const calls = [0, 2, 4, 9].map((count) => {
        return { pods, related: [], count, expectedNames: ['a', 'b', 'c', 'd'].slice(0, count) };
      });
      expectPodsToDelete(calls, 'Rules 12 and 11: The deletion order is a, b, c, d');
    });

    it('considers every Pod, however many there are (rule 12)', () => {
      const pods = [...Array.from({ length: 11 }, (_, i) => ready(`r${i}`)), pod('last')];
      attachCalls(() => ['podsToDelete([r0, ..., r10, last], [], 1, now)']);
      expect(
        podsToDelete(pods, [], 1, startMs).map(nameOf),
        'Only Pod `last` has no node. Compared: the names of the Pods returned',
      ).toEqual(['last']);
    });

    it("doesn't modify its arguments (rule 12)", () => {
      const pods = [ready('b'), pod('a')];
      const { args } = copyBack(podsToDelete, pods, pods, 1, startMs);
      expect(args[0], 'Compared: the pods array after the call').toEqual(pods);
      expect(args[1], 'Compared: the related array after the call').toEqual(pods);
    });

    it('handles a Pod with no fields at all (rule 11)', () => {
      expect(podsToDelete([{}, {}], [{}], 1, startMs)).toHaveLength(1);
    });

    it('orders random Pods correctly (rule 11)', async () => {
      const pods = fc.oneof(
        { weight: 5, arbitrary: fc.array(randomPod, { minLength: 2, maxLength: 6 }) },
        fc.array(randomPod, { minLength: 11, maxLength: 14 }),
      );
      const property = fc.property(casesOf(pods, 60), (cases) => {
        const podLists = cases.map((each) => each.map((attributes, i) => pod(`p${i}`, attributes)));
        const calls = podLists.map((each) => [each, each, each.length - 1, startMs]);
        for (const [i, deleted] of (
          unwrapOutcomes(batch(podsToDelete, calls)) as Pod[][]
        ).entries()) {
          const attributes = cases[i]!;
          const actual = deleted.map((each) => Number(nameOf(each).slice(1)));
          const expected = deletionOrder(attributes).slice(0, -1);
          // Pods that tie on every criterion may be deleted in any order.
          if (isSameRanking(attributes, actual, expected)) continue;
          expect(
            formatOrder(actual),
            `${formatPods(attributes)}\nCompared: the names of the Pods returned, in order`,
          ).toBe(formatOrder(expected));
        }
      });
      await fc.assert(property, { numRuns: 1 });
    });

    const formatOrder = (indexes: readonly number[]) =>
      indexes.map((index) => `p${index}`).join(' ');
    const formatPods = (pods: readonly RandomPod[]) =>
      pods.map((attributes, i) => `p${i}: ${JSON.stringify(attributes)}`).join('\n');
  });
}
