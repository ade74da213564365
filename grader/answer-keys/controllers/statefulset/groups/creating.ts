import { describe, expect, it } from 'vitest';
import type { PodStates } from '../objects.ts';
import { callPlanPods, create, remove, sortPlan, wait } from './calls.ts';

/** Returns `count` ready Pods, starting at ordinal 0. */
export const readyPods = (count: number): PodStates =>
  Object.fromEntries(Array.from({ length: count }, (_, ordinal) => [ordinal, 'ready']));

/** Tests that a Pod is created for each wanted ordinal. */
export function testCreating(): void {
  describe('Creating in order', () => {
    it('creates a Pod for the lowest ordinal that has none (rule 7)', () => {
      expect(callPlanPods({ replicas: 3 }, {})).toEqual(create(0));
      expect(callPlanPods({ replicas: 3 }, { 0: 'ready' })).toEqual(create(1));
    });

    it('waits until a Pod is available before creating the next (rule 7)', () => {
      expect(callPlanPods({ replicas: 3 }, { 0: 'pending' })).toEqual(wait);
      expect(callPlanPods({ replicas: 3 }, { 0: 'ready', 1: 'starting' })).toEqual(wait);
    });

    it('fills a gap with the missing ordinal (rule 7)', () => {
      expect(callPlanPods({ replicas: 3 }, { 0: 'ready', 2: 'ready' })).toEqual(create(1));
      expect(callPlanPods({ replicas: 2 }, { 0: 'ready', 7: 'ready' }), 'web-7 is surplus').toEqual(
        create(1),
      );
    });

    it("doesn't create a second Pod while the first is being deleted (rules 4 and 7)", () => {
      expect(callPlanPods({ replicas: 3 }, { 0: 'ready', 1: 'ending' })).toEqual(wait);
    });

    it('deletes a failed Pod, then recreates it (rules 5 and 7)', () => {
      expect(callPlanPods({ replicas: 3 }, { 0: 'ready', 1: 'failed' })).toEqual(remove(1));
      expect(callPlanPods({ replicas: 3 }, { 0: 'ready' }), 'web-1 is gone').toEqual(create(1));
    });

    it('makes a higher ordinal wait for a lower one (rule 7)', () => {
      expect(callPlanPods({ replicas: 3 }, { 0: 'starting', 1: 'failed' })).toEqual(wait);
      expect(callPlanPods({ replicas: 3 }, { 1: 'failed', 2: 'ready' })).toEqual(create(0));
    });

    it("doesn't make a lower ordinal wait for a higher one (rule 7)", () => {
      expect(callPlanPods({ replicas: 3 }, { 0: 'ready', 2: 'ending' })).toEqual(create(1));
    });

    it('orders ordinals numerically, so 10 comes after 9 (rule 7)', () => {
      expect(callPlanPods({ replicas: 12 }, readyPods(10))).toEqual(create(10));
    });

    it('starts at the first wanted ordinal (rules 2, 7 and 8)', () => {
      const set = { replicas: 2, ordinals: { start: 9 } };
      expect(callPlanPods({ ...set, podManagementPolicy: 'OrderedReady' }, {})).toEqual(create(9));
      expect(callPlanPods(set, { 9: 'ready', 10: 'succeeded' })).toEqual(remove(10));
      expect(sortPlan(callPlanPods({ ...set, podManagementPolicy: 'Parallel' }, {}))).toEqual(
        create(9, 10),
      );
    });

    it('waits for minReadySeconds before creating the next Pod (rules 6 and 7)', () => {
      const plan = callPlanPods({ replicas: 2, minReadySeconds: 7200 }, { 0: 'ready' });
      expect(plan, 'web-0 has been ready for 3600 seconds').toEqual(wait);
    });

    it("ignores a Pod's revision when creating Pods (rule 7)", () => {
      expect(callPlanPods({ replicas: 2 }, { 0: 'old ready' })).toEqual(create(1));
      expect(callPlanPods({ replicas: 2 }, { 0: 'old starting' })).toEqual(wait);
    });

    it('works on all ordinals at once with Parallel (rule 8)', () => {
      const parallel = { replicas: 6, podManagementPolicy: 'Parallel' };
      expect(sortPlan(callPlanPods(parallel, {}))).toEqual(create(0, 1, 2, 3, 4, 5));
      const pods: PodStates = {
        0: 'starting',
        1: 'failed',
        2: 'ending',
        4: 'ready',
        5: 'succeeded',
      };
      expect(sortPlan(callPlanPods(parallel, pods))).toEqual({ create: [3], delete: [1, 5] });
      const twelve = Array.from({ length: 12 }, (_, ordinal) => ordinal);
      expect(sortPlan(callPlanPods({ ...parallel, replicas: 12 }, {}))).toEqual(create(...twelve));
      const withFailedPod: PodStates = { ...readyPods(6), 4: 'failed' };
      expect(callPlanPods(parallel, withFailedPod), 'There is nothing to create').toEqual(
        remove(4),
      );
    });

    it('creates and deletes the same number of Pods in one plan with Parallel (rule 8)', () => {
      const set = { replicas: 2, podManagementPolicy: 'Parallel' };
      expect(callPlanPods(set, { 0: 'failed' })).toEqual({ create: [1], delete: [0] });
    });
  });
}
