import { describe, it } from 'vitest';
import type { PodStates } from '../objects.ts';
import { create, expectPlan, remove, wait } from './calls.ts';

/** Returns `count` ready Pods, starting at ordinal 0. */
export const readyPods = (count: number): PodStates =>
  Object.fromEntries(Array.from({ length: count }, (_, ordinal) => [ordinal, 'ready']));

/** Tests that a Pod is created for each wanted ordinal. */
export function testCreating(): void {
  describe('Creating in order', () => {
    it('creates a Pod for the lowest ordinal that has none (rule 7)', () => {
      expectPlan({ replicas: 3 }, {}, create(0));
      expectPlan({ replicas: 3 }, { 0: 'ready' }, create(1));
    });

    it('waits until a Pod is available before creating the next (rule 7)', () => {
      expectPlan({ replicas: 3 }, { 0: 'pending' }, wait);
      expectPlan({ replicas: 3 }, { 0: 'ready', 1: 'starting' }, wait);
    });

    it('fills a gap with the missing ordinal (rule 7)', () => {
      expectPlan({ replicas: 3 }, { 0: 'ready', 2: 'ready' }, create(1));
      expectPlan({ replicas: 2 }, { 0: 'ready', 7: 'ready' }, create(1));
    });

    it("doesn't create a second Pod while the first is being deleted (rules 4 and 7)", () => {
      expectPlan({ replicas: 3 }, { 0: 'ready', 1: 'ending' }, wait);
    });

    it('deletes a failed Pod, then recreates it (rules 5 and 7)', () => {
      expectPlan({ replicas: 3 }, { 0: 'ready', 1: 'failed' }, remove(1));
      expectPlan({ replicas: 3 }, { 0: 'ready' }, create(1));
    });

    it('makes a higher ordinal wait for a lower one (rule 7)', () => {
      expectPlan({ replicas: 3 }, { 0: 'starting', 1: 'failed' }, wait);
      expectPlan({ replicas: 3 }, { 1: 'failed', 2: 'ready' }, create(0));
    });

    it("doesn't make a lower ordinal wait for a higher one (rule 7)", () => {
      expectPlan({ replicas: 3 }, { 0: 'ready', 2: 'ending' }, create(1));
    });

    it('orders ordinals numerically, so 10 comes after 9 (rule 7)', () => {
      expectPlan({ replicas: 12 }, readyPods(10), create(10));
    });

    it('starts at the first wanted ordinal (rules 2, 7 and 8)', () => {
      const set = { replicas: 2, ordinals: { start: 9 } };
      expectPlan({ ...set, podManagementPolicy: 'OrderedReady' }, {}, create(9));
      expectPlan(set, { 9: 'ready', 10: 'succeeded' }, remove(10));
      expectPlan({ ...set, podManagementPolicy: 'Parallel' }, {}, create(9, 10), {
        anyOrder: true,
      });
    });

    it('waits for minReadySeconds before creating the next Pod (rules 6 and 7)', () => {
      expectPlan({ replicas: 2, minReadySeconds: 7200 }, { 0: 'ready' }, wait, {
        note: 'The Pod has been ready for only 3600 s.',
      });
    });

    it("ignores a Pod's revision when creating Pods (rule 7)", () => {
      expectPlan({ replicas: 2 }, { 0: 'old ready' }, create(1));
      expectPlan({ replicas: 2 }, { 0: 'old starting' }, wait);
    });

    it('works on all ordinals at once with Parallel (rule 8)', () => {
      const parallel = { replicas: 6, podManagementPolicy: 'Parallel' };
      expectPlan(parallel, {}, create(0, 1, 2, 3, 4, 5), { anyOrder: true });
      const pods: PodStates = {
        0: 'starting',
        1: 'failed',
        2: 'ending',
        4: 'ready',
        5: 'succeeded',
      };
      expectPlan(parallel, pods, { create: [3], delete: [1, 5] }, { anyOrder: true });
      const twelve = Array.from({ length: 12 }, (_, ordinal) => ordinal);
      expectPlan({ ...parallel, replicas: 12 }, {}, create(...twelve), { anyOrder: true });
      const withFailedPod: PodStates = { ...readyPods(6), 4: 'failed' };
      expectPlan(parallel, withFailedPod, remove(4));
    });

    it('creates and deletes the same number of Pods in one plan with Parallel (rule 8)', () => {
      const set = { replicas: 2, podManagementPolicy: 'Parallel' };
      expectPlan(set, { 0: 'failed' }, { create: [1], delete: [0] });
    });
  });
}
