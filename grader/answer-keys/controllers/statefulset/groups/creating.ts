import { describe, expect, it } from 'vitest';
import type { Pods } from '../objects.ts';
import { askPlan, create, remove, sorted, wait } from './ask.ts';

/** So many Pods that are ready, from the first ordinal on. */
export const readyPods = (count: number): Pods =>
  Object.fromEntries(Array.from({ length: count }, (_, ordinal) => [ordinal, 'ready']));

/** Each wanted ordinal gets its Pod. */
export function testCreating(): void {
  describe('Creating in order', () => {
    it('creates the Pod of the lowest ordinal that has none (rule 7)', () => {
      expect(askPlan({ replicas: 3 }, {})).toEqual(create(0));
      expect(askPlan({ replicas: 3 }, { 0: 'ready' })).toEqual(create(1));
    });

    it('waits until this Pod is available (rule 7)', () => {
      expect(askPlan({ replicas: 3 }, { 0: 'pending' })).toEqual(wait);
      expect(askPlan({ replicas: 3 }, { 0: 'ready', 1: 'starting' })).toEqual(wait);
    });

    it('a gap is filled with the Pod that is missing there (rule 7)', () => {
      expect(askPlan({ replicas: 3 }, { 0: 'ready', 2: 'ready' })).toEqual(create(1));
      expect(askPlan({ replicas: 2 }, { 0: 'ready', 7: 'ready' }), 'web-7 is too many').toEqual(
        create(1),
      );
    });

    it('a Pod that is being deleted gets no second one beside it (rules 4 and 7)', () => {
      expect(askPlan({ replicas: 3 }, { 0: 'ready', 1: 'ending' })).toEqual(wait);
    });

    it('a Pod that has failed is deleted, and then created again (rules 5 and 7)', () => {
      expect(askPlan({ replicas: 3 }, { 0: 'ready', 1: 'failed' })).toEqual(remove(1));
      expect(askPlan({ replicas: 3 }, { 0: 'ready' }), 'web-1 is gone').toEqual(create(1));
    });

    it('a Pod further up waits for one further down (rule 7)', () => {
      expect(askPlan({ replicas: 3 }, { 0: 'starting', 1: 'failed' })).toEqual(wait);
      expect(askPlan({ replicas: 3 }, { 1: 'failed', 2: 'ready' })).toEqual(create(0));
    });

    it('a Pod further down does not wait for one further up (rule 7)', () => {
      expect(askPlan({ replicas: 3 }, { 0: 'ready', 2: 'ending' })).toEqual(create(1));
    });

    it('ordinals are numbers, so 10 comes after 9 (rule 7)', () => {
      expect(askPlan({ replicas: 12 }, readyPods(10))).toEqual(create(10));
    });

    it('it begins at the first wanted ordinal (rules 2, 7 and 8)', () => {
      const set = { replicas: 2, ordinals: { start: 9 } };
      expect(askPlan({ ...set, podManagementPolicy: 'OrderedReady' }, {})).toEqual(create(9));
      expect(askPlan(set, { 9: 'ready', 10: 'succeeded' })).toEqual(remove(10));
      expect(sorted(askPlan({ ...set, podManagementPolicy: 'Parallel' }, {}))).toEqual(
        create(9, 10),
      );
    });

    it('the next Pod waits for minReadySeconds, too (rules 6 and 7)', () => {
      const plan = askPlan({ replicas: 2, minReadySeconds: 7200 }, { 0: 'ready' });
      expect(plan, 'web-0 has been ready for 3600 seconds').toEqual(wait);
    });

    it('the revision of a Pod makes no difference here (rule 7)', () => {
      expect(askPlan({ replicas: 2 }, { 0: 'old ready' })).toEqual(create(1));
      expect(askPlan({ replicas: 2 }, { 0: 'old starting' })).toEqual(wait);
    });

    it('Parallel works on all ordinals at once (rule 8)', () => {
      const parallel = { replicas: 6, podManagementPolicy: 'Parallel' };
      expect(sorted(askPlan(parallel, {}))).toEqual(create(0, 1, 2, 3, 4, 5));
      const pods: Pods = { 0: 'starting', 1: 'failed', 2: 'ending', 4: 'ready', 5: 'succeeded' };
      expect(sorted(askPlan(parallel, pods))).toEqual({ create: [3], delete: [1, 5] });
      const twelve = Array.from({ length: 12 }, (_, ordinal) => ordinal);
      expect(sorted(askPlan({ ...parallel, replicas: 12 }, {}))).toEqual(create(...twelve));
      const ended: Pods = { ...readyPods(6), 4: 'failed' };
      expect(askPlan(parallel, ended), 'There is nothing to create').toEqual(remove(4));
    });

    it('Parallel can create and delete as many in one plan (rule 8)', () => {
      const set = { replicas: 2, podManagementPolicy: 'Parallel' };
      expect(askPlan(set, { 0: 'failed' })).toEqual({ create: [1], delete: [0] });
    });
  });
}
