import { describe, expect, it } from 'vitest';
import { askPlan, create, remove, sorted, wait } from './ask.ts';
import { readyPods } from './creating.ts';

/** Pods whose ordinals are not wanted go. */
export function testScalingDown(): void {
  describe('Scaling down', () => {
    it('deletes the Pod with the highest ordinal (rule 9)', () => {
      expect(askPlan({ replicas: 1 }, readyPods(3))).toEqual(remove(2));
    });

    it('waits until this Pod is gone (rule 9)', () => {
      const pods = { 0: 'ready', 1: 'ready', 2: 'ending' } as const;
      expect(askPlan({ replicas: 1 }, pods)).toEqual(wait);
      expect(askPlan({ replicas: 1 }, readyPods(2)), 'web-2 is gone').toEqual(remove(1));
      const old = { 0: 'old ready', 1: 'ending' } as const;
      expect(askPlan({ replicas: 1 }, old), 'web-0 is old, and must wait, too').toEqual(wait);
    });

    it('only the highest Pod decides, and not those below it (rule 9)', () => {
      const pods = { 0: 'ready', 1: 'ending', 2: 'ready' } as const;
      expect(askPlan({ replicas: 1 }, pods)).toEqual(remove(2));
    });

    it('if you want no Pods, the last one goes, too (rules 2 and 9)', () => {
      expect(askPlan({ replicas: 0 }, readyPods(1))).toEqual(remove(0));
    });

    it('ordinals are numbers, so 10 goes before 9 (rule 9)', () => {
      expect(askPlan({ replicas: 1 }, readyPods(11))).toEqual(remove(10));
    });

    it('a Pod that is too many goes, whatever its state (rule 9)', () => {
      expect(askPlan({ replicas: 1 }, { 0: 'ready', 1: 'failed' })).toEqual(remove(1));
      expect(askPlan({ replicas: 1 }, { 0: 'ready', 1: 'pending' })).toEqual(remove(1));
    });

    it('first, all wanted ordinals must have an available Pod (rules 7 and 9)', () => {
      const pods = { 0: 'starting', 1: 'ready', 2: 'ready' } as const;
      expect(askPlan({ replicas: 2 }, pods)).toEqual(wait);
      expect(askPlan({ replicas: 2 }, { 1: 'ready', 2: 'ready' })).toEqual(create(0));
    });

    it('ordinals below the first wanted one are too many, too (rules 2 and 9)', () => {
      const moved = { replicas: 2, ordinals: { start: 2 } };
      expect(askPlan(moved, readyPods(4))).toEqual(remove(1));
    });

    it('Pods can be too many on both sides, and with gaps between them (rules 9 and 10)', () => {
      const set = { ordinals: { start: 1 } };
      const pods = { 0: 'unknown', 1: 'ready', 3: 'failed', 10: 'succeeded' } as const;
      expect(askPlan(set, readyPods(2))).toEqual(remove(0));
      expect(askPlan(set, pods)).toEqual(remove(10));
      expect(sorted(askPlan({ ...set, podManagementPolicy: 'Parallel' }, pods))).toEqual(
        remove(0, 3, 10),
      );
    });

    it('Parallel deletes all of them at once, but each only once (rule 10)', () => {
      const parallel = { replicas: 1, podManagementPolicy: 'Parallel' };
      const pods = { 0: 'starting', 1: 'ready', 2: 'ending', 3: 'ready' } as const;
      expect(sorted(askPlan(parallel, pods))).toEqual(remove(1, 3));
      const twelve = Array.from({ length: 12 }, (_, i) => i + 1);
      expect(sorted(askPlan(parallel, readyPods(13)))).toEqual(remove(...twelve));
    });
  });
}
