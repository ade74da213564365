import type { Pod } from 'course/kit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { podsToDelete } from '#exercise/controllers/replicaset';
import { attachCalls, batch, copyBack } from '#suite';
import { alike, inOrder, type RandomPod, randomPod } from '../model.ts';
import { hoursAgo, nameOf, pod, secondsAgo, start, values } from '../objects.ts';
import { expectGone } from './expect-gone.ts';

/** Who goes first. */
export function testWhoGoesFirst(): void {
  describe('Who goes first', () => {
    /** Asks with both in either order, so that a list left as it is does not pass. */
    function expectFirst(first: Pod, second: Pod, related: readonly Pod[] = []): void {
      const why = `Rule 11: the Pod "${nameOf(first)}" must go before the Pod "${nameOf(second)}"`;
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

    it('one without a node before one with a node, though it is ready (rule 11)', () => {
      expectFirst(pod('no-node', { phase: 'Running', ready: hoursAgo(9) }), running('placed'));
      expectFirst(
        pod('empty-node', { phase: 'Running', node: '' }),
        running('pending', { phase: 'Pending' }),
      );
    });

    it('two on different nodes are not told apart by that (rule 11)', () => {
      expectFirst(running('pending', { phase: 'Pending', node: 'n9' }), running('placed'));
      expectFirst(running('pending', { phase: 'Pending' }), running('placed', { node: 'n9' }));
    });

    it('Pending, or no phase, before Unknown before Running (rule 11)', () => {
      const [pending, unknown] = ['Pending', 'Unknown'].map((phase) =>
        pod(phase, { phase, node: 'n1' }),
      );
      expectFirst(pending!, unknown!);
      expectFirst(unknown!, running('Running'));
      expectFirst(pending!, running('Running'));
      expectFirst(pod('none', { node: 'n1' }), unknown!);
    });

    it('the phase counts before readiness (rule 11)', () => {
      expectFirst(
        pod('Unknown', { phase: 'Unknown', node: 'n1', ready: hoursAgo(1) }),
        running('Running'),
      );
    });

    it('not ready before ready (rule 11)', () => {
      expectFirst(
        running('unready', { created: hoursAgo(9) }),
        ready('ready', { created: hoursAgo(1) }),
      );
    });

    it('readiness counts before what comparePodWorth says (rule 11)', () => {
      expectFirst(
        running('unready', { cost: '100', ready: false }),
        ready('ready', { cost: '-100' }),
      );
    });

    it('between equals comparePodWorth decides: by the cost, the crowd on the node, the age (rule 11)', () => {
      expectFirst(ready('cheap'), ready('costs-1', { cost: '1' }));
      const related = [ready('r1', { node: 'n2' }), ready('r2', { node: 'n2' }), ready('r3')];
      expectFirst(
        ready('crowded', { node: 'n2' }),
        ready('alone', { ready: hoursAgo(1) }),
        related,
      );
      expectFirst(ready('2-hours', { ready: hoursAgo(2) }), ready('5-hours'));
    });

    it('if both have the same answer, the next question decides, whatever this answer is (rule 11)', () => {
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

    it('an empty node is like none, and no phase is like Pending (rule 11)', () => {
      for (const facts of [{ node: '' }, { phase: 'Pending' }]) {
        expectFirst(pod('cheap', facts), pod('costs-1', { cost: '1' }));
        expectFirst(pod('cheap'), pod('costs-1', { ...facts, cost: '1' }));
      }
    });

    it('only active Pods crowd a node (rule 11)', () => {
      const ended = ['Failed', 'Succeeded'].map((phase) => running(phase, { phase, node: 'n2' }));
      const leaving = running('leaving', { deleted: secondsAgo(1), node: 'n2' });
      const related = [...ended, leaving, pod('starts', { phase: 'Pending', node: 'n1' })];
      expectFirst(ready('crowded'), ready('alone', { node: 'n2' }), related);
    });

    it('all that comparePodWorth knows counts: a negative cost, restarts, the time of creation (rule 11)', () => {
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

    it('gives as many as asked for, in order, or all there are (rule 12)', () => {
      const pods = [ready('d'), running('c'), pod('b', { phase: 'Pending', node: 'n1' }), pod('a')];
      const asked = [0, 2, 4, 9].map((count) => {
        return { pods, related: [], count, gone: ['a', 'b', 'c', 'd'].slice(0, count) };
      });
      expectGone(asked, 'Rule 12: the Pods that podsToDelete gave');
    });

    it('looks at all Pods, however many there are (rule 12)', () => {
      const pods = [...Array.from({ length: 11 }, (_, i) => ready(`r${i}`)), pod('last')];
      attachCalls(() => ['podsToDelete([r0, ..., r10, last], [], 1, now)']);
      expect(podsToDelete(pods, [], 1, start).map(nameOf), 'Only last has no node').toEqual([
        'last',
      ]);
    });

    it('changes nothing that it is given (rule 12)', () => {
      const pods = [ready('b'), pod('a')];
      const { args } = copyBack(podsToDelete, pods, pods, 1, start);
      expect(args[0], 'Rule 12: the list pods after the call').toEqual(pods);
      expect(args[1], 'Rule 12: the list related after the call').toEqual(pods);
    });

    it('a Pod may have no parts at all (rule 11)', () => {
      expect(podsToDelete([{}, {}], [{}], 1, start)).toHaveLength(1);
    });

    it('random Pods go in this order, too (rule 11)', () => {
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
