import type { Pod } from 'course/kit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { podsToDelete } from '#exercise/controllers/replicaset';
import { attachCalls, batch, copyBack } from '#suite';
import { alike, inOrder, type RandomPod, randomPod } from '../model.ts';
import { hoursAgo, nameOf, pod, secondsAgo, start, values } from '../objects.ts';
import { expectGone } from './expect-gone.ts';

/** Deletion order. */
export function testWhoGoesFirst(): void {
  describe('Deletion order', () => {
    /** Asks with both in either order, so that a list left as it is does not pass. */
    function expectFirst(first: Pod, second: Pod, related: readonly Pod[] = []): void {
      const why = `Rule 11: Pod "${nameOf(first)}" must be deleted before Pod "${nameOf(second)}"`;
      const orders = [
        [first, second],
        [second, first],
      ];
      expectGone(
        orders.map((pods) => ({ pods, related, count: 1, gone: [nameOf(first)] })),
        why,
      );
    }

    const running = (name: string, facts: Parameters<typeof pod>[1] = {}) =>
      pod(name, { phase: 'Running', node: 'n1', ...facts });
    const ready = (name: string, facts: Parameters<typeof pod>[1] = {}) =>
      running(name, { ready: hoursAgo(5), created: hoursAgo(9), ...facts });

    it("deletes a Pod without a node before one with a node, even if it's ready (rule 11)", () => {
      expectFirst(pod('no-node', { phase: 'Running', ready: hoursAgo(9) }), running('placed'));
      expectFirst(
        pod('empty-node', { phase: 'Running', node: '' }),
        running('pending', { phase: 'Pending' }),
      );
    });

    it("doesn't rank Pods by which node they're on (rule 11)", () => {
      expectFirst(running('pending', { phase: 'Pending', node: 'n9' }), running('placed'));
      expectFirst(running('pending', { phase: 'Pending' }), running('placed', { node: 'n9' }));
    });

    it('deletes Pending (or no phase) first, then Unknown, then Running (rule 11)', () => {
      const [pending, unknown] = ['Pending', 'Unknown'].map((phase) =>
        pod(phase, { phase, node: 'n1' }),
      );
      expectFirst(pending!, unknown!);
      expectFirst(unknown!, running('Running'));
      expectFirst(pending!, running('Running'));
      expectFirst(pod('none', { node: 'n1' }), unknown!);
    });

    it('compares the phase before readiness (rule 11)', () => {
      expectFirst(
        pod('Unknown', { phase: 'Unknown', node: 'n1', ready: hoursAgo(1) }),
        running('Running'),
      );
    });

    it("deletes a Pod that isn't ready before one that is (rule 11)", () => {
      expectFirst(
        running('unready', { created: hoursAgo(9) }),
        ready('ready', { created: hoursAgo(1) }),
      );
    });

    it('compares readiness before calling comparePodWorth (rule 11)', () => {
      expectFirst(
        running('unready', { cost: '100', ready: false }),
        ready('ready', { cost: '-100' }),
      );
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
      const [cheap, dear] = [{ cost: '-1' }, { cost: '1' }];
      expectFirst(
        pod('Pending', { phase: 'Pending', ...dear }),
        pod('Running', { phase: 'Running', ...cheap }),
      );
      expectFirst(
        pod('cheap', { phase: 'Pending', ...cheap }),
        pod('dear', { phase: 'Pending', ...dear }),
      );
      for (const phase of ['Pending', 'Unknown', 'Running']) {
        expectFirst(running('unready', { phase, ...dear }), ready('ready', { phase, ...cheap }));
        expectFirst(running('cheap', { phase, ...cheap }), running('dear', { phase, ...dear }));
      }
    });

    it('treats an empty nodeName as no node, and no phase as Pending (rule 11)', () => {
      for (const facts of [{ node: '' }, { phase: 'Pending' }]) {
        expectFirst(pod('cheap', facts), pod('costs-1', { cost: '1' }));
        expectFirst(pod('cheap'), pod('costs-1', { ...facts, cost: '1' }));
      }
    });

    it("counts only active Pods toward a node's crowding (rule 11)", () => {
      const ended = ['Failed', 'Succeeded'].map((phase) => running(phase, { phase, node: 'n2' }));
      const leaving = running('leaving', { deleted: secondsAgo(1), node: 'n2' });
      const related = [...ended, leaving, pod('starts', { phase: 'Pending', node: 'n1' })];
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
      const asked = [0, 2, 4, 9].map((count) => {
        return { pods, related: [], count, gone: ['a', 'b', 'c', 'd'].slice(0, count) };
      });
      expectGone(asked, 'Rule 12: the Pods that podsToDelete returned');
    });

    it('considers every Pod, however many there are (rule 12)', () => {
      const pods = [...Array.from({ length: 11 }, (_, i) => ready(`r${i}`)), pod('last')];
      attachCalls(() => ['podsToDelete([r0, ..., r10, last], [], 1, now)']);
      expect(
        podsToDelete(pods, [], 1, start).map(nameOf),
        'Only the Pod named last has no node',
      ).toEqual(['last']);
    });

    it("doesn't modify its arguments (rule 12)", () => {
      const pods = [ready('b'), pod('a')];
      const { args } = copyBack(podsToDelete, pods, pods, 1, start);
      expect(args[0], 'Rule 12: the pods array after the call').toEqual(pods);
      expect(args[1], 'Rule 12: the related array after the call').toEqual(pods);
    });

    it('handles a Pod with no fields at all (rule 11)', () => {
      expect(podsToDelete([{}, {}], [{}], 1, start)).toHaveLength(1);
    });

    it('orders random Pods correctly (rule 11)', () => {
      const pods = fc.oneof(
        { weight: 5, arbitrary: fc.array(randomPod, { minLength: 2, maxLength: 6 }) },
        fc.array(randomPod, { minLength: 11, maxLength: 14 }),
      );
      const property = fc.property(casesOf(pods, 60), (cases) => {
        const made = cases.map((each) => each.map((facts, i) => pod(`p${i}`, facts)));
        const asked = made.map((each) => [each, each, each.length - 1, start]);
        for (const [i, gone] of (values(batch(podsToDelete, asked)) as Pod[][]).entries()) {
          const facts = cases[i]!;
          const got = gone.map((each) => Number(nameOf(each).slice(1)));
          const expected = inOrder(facts).slice(0, -1);
          // Of Pods that nothing tells apart any may go first.
          if (alike(facts, got, expected)) continue;
          expect(inWords(got), told(facts)).toBe(inWords(expected));
        }
      });
      fc.assert(property, { numRuns: 1 });
    });

    const inWords = (places: readonly number[]) => places.map((at) => `p${at}`).join(' ');
    const told = (pods: readonly RandomPod[]) =>
      pods.map((facts, i) => `p${i}: ${JSON.stringify(facts)}`).join('\n');
  });
}
