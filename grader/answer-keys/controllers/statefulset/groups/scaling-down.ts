import { describe, it } from 'vitest';
import { create, expectPlan, remove, wait } from './calls.ts';
import { readyPods } from './creating.ts';

/** Tests that Pods outside the wanted ordinals are deleted. */
export function testScalingDown(): void {
  describe('Scaling down', () => {
    it('deletes the Pod with the highest ordinal (rule 9)', () => {
      expectPlan({ replicas: 1 }, readyPods(3), remove(2));
    });

    it('waits until a Pod is gone before deleting the next (rule 9)', () => {
      const pods = { 0: 'ready', 1: 'ready', 2: 'ending' } as const;
      expectPlan({ replicas: 1 }, pods, wait);
      expectPlan({ replicas: 1 }, readyPods(2), remove(1));
      const old = { 0: 'old ready', 1: 'ending' } as const;
      expectPlan({ replicas: 1 }, old, wait);
    });

    it('looks only at the highest surplus Pod, not at those below it (rule 9)', () => {
      const pods = { 0: 'ready', 1: 'ending', 2: 'ready' } as const;
      expectPlan({ replicas: 1 }, pods, remove(2));
    });

    it('deletes the last Pod too when replicas is 0 (rules 2 and 9)', () => {
      expectPlan({ replicas: 0 }, readyPods(1), remove(0));
    });

    it('orders ordinals numerically, so 10 is deleted before 9 (rule 9)', () => {
      expectPlan({ replicas: 1 }, readyPods(11), remove(10));
    });

    it('deletes a surplus Pod whatever its state (rule 9)', () => {
      expectPlan({ replicas: 1 }, { 0: 'ready', 1: 'failed' }, remove(1));
      expectPlan({ replicas: 1 }, { 0: 'ready', 1: 'pending' }, remove(1));
    });

    it('waits until every wanted ordinal has an available Pod (rules 7 and 9)', () => {
      const pods = { 0: 'starting', 1: 'ready', 2: 'ready' } as const;
      expectPlan({ replicas: 2 }, pods, wait);
      expectPlan({ replicas: 2 }, { 1: 'ready', 2: 'ready' }, create(0));
    });

    it('treats ordinals below the first wanted one as surplus (rules 2 and 9)', () => {
      const shifted = { replicas: 2, ordinals: { start: 2 } };
      expectPlan(shifted, readyPods(4), remove(1));
    });

    it('handles surplus Pods on both sides, with gaps between them (rules 9 and 10)', () => {
      const set = { ordinals: { start: 1 } };
      const pods = { 0: 'unknown', 1: 'ready', 3: 'failed', 10: 'succeeded' } as const;
      expectPlan(set, readyPods(2), remove(0));
      expectPlan(set, pods, remove(10));
      expectPlan({ ...set, podManagementPolicy: 'Parallel' }, pods, remove(0, 3, 10), {
        anyOrder: true,
      });
    });

    it('deletes all surplus Pods at once with Parallel, but each only once (rule 10)', () => {
      const parallel = { replicas: 1, podManagementPolicy: 'Parallel' };
      const pods = { 0: 'starting', 1: 'ready', 2: 'ending', 3: 'ready' } as const;
      expectPlan(parallel, pods, remove(1, 3), { anyOrder: true });
      const twelve = Array.from({ length: 12 }, (_, i) => i + 1);
      expectPlan(parallel, readyPods(13), remove(...twelve), { anyOrder: true });
    });
  });
}
