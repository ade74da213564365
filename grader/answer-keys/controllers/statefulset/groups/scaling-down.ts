import { describe, expect, it } from 'vitest';
import { callPlanPods, create, remove, sortPlan, wait } from './calls.ts';
import { readyPods } from './creating.ts';

/** Tests that Pods outside the wanted ordinals are deleted. */
export function testScalingDown(): void {
  describe('Scaling down', () => {
    it('deletes the Pod with the highest ordinal (rule 9)', () => {
      expect(callPlanPods({ replicas: 1 }, readyPods(3))).toEqual(remove(2));
    });

    it('waits until a Pod is gone before deleting the next (rule 9)', () => {
      const pods = { 0: 'ready', 1: 'ready', 2: 'ending' } as const;
      expect(callPlanPods({ replicas: 1 }, pods)).toEqual(wait);
      expect(callPlanPods({ replicas: 1 }, readyPods(2)), 'web-2 is gone').toEqual(remove(1));
      const old = { 0: 'old ready', 1: 'ending' } as const;
      expect(
        callPlanPods({ replicas: 1 }, old),
        'web-0 is old, but its update has to wait too',
      ).toEqual(wait);
    });

    it('looks only at the highest surplus Pod, not at those below it (rule 9)', () => {
      const pods = { 0: 'ready', 1: 'ending', 2: 'ready' } as const;
      expect(callPlanPods({ replicas: 1 }, pods)).toEqual(remove(2));
    });

    it('deletes the last Pod too when replicas is 0 (rules 2 and 9)', () => {
      expect(callPlanPods({ replicas: 0 }, readyPods(1))).toEqual(remove(0));
    });

    it('orders ordinals numerically, so 10 is deleted before 9 (rule 9)', () => {
      expect(callPlanPods({ replicas: 1 }, readyPods(11))).toEqual(remove(10));
    });

    it('deletes a surplus Pod whatever its state (rule 9)', () => {
      expect(callPlanPods({ replicas: 1 }, { 0: 'ready', 1: 'failed' })).toEqual(remove(1));
      expect(callPlanPods({ replicas: 1 }, { 0: 'ready', 1: 'pending' })).toEqual(remove(1));
    });

    it('waits until every wanted ordinal has an available Pod (rules 7 and 9)', () => {
      const pods = { 0: 'starting', 1: 'ready', 2: 'ready' } as const;
      expect(callPlanPods({ replicas: 2 }, pods)).toEqual(wait);
      expect(callPlanPods({ replicas: 2 }, { 1: 'ready', 2: 'ready' })).toEqual(create(0));
    });

    it('treats ordinals below the first wanted one as surplus (rules 2 and 9)', () => {
      const shifted = { replicas: 2, ordinals: { start: 2 } };
      expect(callPlanPods(shifted, readyPods(4))).toEqual(remove(1));
    });

    it('handles surplus Pods on both sides, with gaps between them (rules 9 and 10)', () => {
      const set = { ordinals: { start: 1 } };
      const pods = { 0: 'unknown', 1: 'ready', 3: 'failed', 10: 'succeeded' } as const;
      expect(callPlanPods(set, readyPods(2))).toEqual(remove(0));
      expect(callPlanPods(set, pods)).toEqual(remove(10));
      expect(sortPlan(callPlanPods({ ...set, podManagementPolicy: 'Parallel' }, pods))).toEqual(
        remove(0, 3, 10),
      );
    });

    it('deletes all surplus Pods at once with Parallel, but each only once (rule 10)', () => {
      const parallel = { replicas: 1, podManagementPolicy: 'Parallel' };
      const pods = { 0: 'starting', 1: 'ready', 2: 'ending', 3: 'ready' } as const;
      expect(sortPlan(callPlanPods(parallel, pods))).toEqual(remove(1, 3));
      const twelve = Array.from({ length: 12 }, (_, i) => i + 1);
      expect(sortPlan(callPlanPods(parallel, readyPods(13)))).toEqual(remove(...twelve));
    });
  });
}
