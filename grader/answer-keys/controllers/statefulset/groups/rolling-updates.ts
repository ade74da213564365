import { describe, expect, it } from 'vitest';
import { revisionFor } from '#exercise/controllers/statefulset';
import { revisions, web } from '../objects.ts';
import { expectPlan, expectRevisions, remove, wait } from './calls.ts';
import { testRandomSets } from './random-sets.ts';
import { testScenarios } from './scenarios.ts';

const parallel = { podManagementPolicy: 'Parallel' } as const;
const partition = (count: number) => ({ updateStrategy: { rollingUpdate: { partition: count } } });

/**
 * Tests how a StatefulSet's Pods are replaced after the template changes.
 * `{ 0: 'old ready', 1: 'ready' }` gives each ordinal's Pod: an optional revision (the newest by
 * default), then a state. `starting` is running but not ready, and `ending` is being deleted. The
 * expected plan is `remove(ordinal)`, or `wait` for no action.
 */
export function testRollingUpdates(): void {
  describe('Rolling updates', () => {
    it('deletes the old Pod with the highest ordinal (rules 11 and 12)', () => {
      const pods = { 0: 'old ready', 1: 'old ready', 2: 'old ready' } as const;
      expectPlan({ replicas: 3 }, pods, remove(2));
      expectPlan({ replicas: 3 }, { ...pods, 2: 'ready' }, remove(1));
    });

    it('does nothing when all Pods are new (rule 12)', () => {
      expectPlan({ replicas: 2 }, { 0: 'ready', 1: 'ready' }, wait);
    });

    it("updates every ordinal if partition isn't set (rule 11)", () => {
      const set = { replicas: 1, updateStrategy: { type: 'RollingUpdate' } };
      expectPlan(set, { 0: 'old ready' }, remove(0));
    });

    it('keeps the old template on as many low ordinals as partition says (rule 11)', () => {
      const pods = { 0: 'old ready', 1: 'old ready', 2: 'old ready', 3: 'ready' } as const;
      const set = { replicas: 4, ...partition(2) };
      expectPlan(set, pods, remove(2));
      expectPlan(set, { ...pods, 2: 'ready' }, wait);
      for (const count of [4, 5, 9]) expectPlan({ replicas: 4, ...partition(count) }, pods, wait);
    });

    it('scales down before it updates (rules 9 and 12)', () => {
      const pods = { 0: 'old ready', 1: 'old ready', 2: 'ready' } as const;
      expectPlan({ replicas: 2 }, pods, remove(2));
    });

    it('replaces Pods one at a time, even with Parallel (rule 13)', () => {
      const pods = { 0: 'old ready', 1: 'old ready' } as const;
      const set = { replicas: 3, ...parallel };
      expectPlan(set, { ...pods, 2: 'old ready' }, remove(2));
      expectPlan(set, { ...pods, 2: 'old ending' }, wait);
      expectPlan(set, { ...pods, 2: 'starting' }, wait);
      expectPlan(set, { ...pods, 2: 'ready' }, remove(1));
    });

    it('pauses for any unavailable new Pod, even below the highest ordinal (rule 13)', () => {
      const set = { replicas: 3, ...parallel };
      for (const state of ['pending', 'unknown', 'ending', 'old ending'] as const)
        expectPlan(set, { 0: 'old ready', 1: state, 2: 'ready' }, wait);
    });

    it('orders ordinals numerically, so 10 is replaced before 9 (rule 12)', () => {
      const set = { replicas: 2, ordinals: { start: 9 } };
      expectPlan(set, { 9: 'old ready', 10: 'old ready' }, remove(10));
    });

    it("waits for the new Pod's minReadySeconds with Parallel (rule 13)", () => {
      const set = { replicas: 2, minReadySeconds: 7200, ...parallel };
      expectPlan(set, { 0: 'old ready', 1: 'ready' }, wait, {
        note: 'The Pod has been ready for only 3600 s.',
      });
    });

    it("replaces an old Pod even if it isn't ready (rule 12)", () => {
      const pods = { 0: 'ready', 1: 'old starting' } as const;
      expectPlan({ replicas: 2, ...parallel }, pods, remove(1));
    });

    it("doesn't let a lower ordinal hold up higher ones (rules 12 and 13)", () => {
      const pods = { 0: 'starting', 1: 'ready', 2: 'old ready' } as const;
      expectPlan({ replicas: 3, ...parallel }, pods, remove(2));
      const withTerminatingPod = { ...pods, 0: 'ready', 1: 'old ending' } as const;
      expectPlan({ replicas: 3, ...parallel }, withTerminatingPod, remove(2));
      const partitioned = { replicas: 3, ...parallel, ...partition(1) };
      expectPlan(partitioned, { ...pods, 0: 'old starting' }, remove(2));
    });

    it('treats every revision but the newest as old (rule 12)', () => {
      const pods = { 0: 'old ready', 1: 'older ready' } as const;
      expectPlan({ replicas: 2 }, pods, remove(1));
    });

    it('treats a Pod as old if its revision only shares a prefix or is missing (rule 12)', () => {
      for (const revisionKey of ['longer', 'shorter', 'none'] as const)
        expectPlan({ replicas: 1 }, { 0: `${revisionKey} ready` }, remove(0));
    });

    it('uses updateRevision rather than a stale status (rule 12)', () => {
      expectPlan({ replicas: 1 }, { 0: 'old ready' }, remove(0), { status: 'late' });
    });

    it('treats the newer Pods as old after a rollback (rule 12)', () => {
      expectPlan({ replicas: 2 }, { 0: 'ready', 1: 'old ready' }, remove(1), {
        status: 'back',
        note: 'In the status, currentRevision equals updateRevision.',
      });
    });

    it("doesn't wait for surplus Pods with Parallel (rules 10 and 12)", () => {
      const pods = { 0: 'old ready', 1: 'ending' } as const;
      expectPlan({ replicas: 1, ...parallel }, pods, remove(0));
    });

    it('counts the partition from the first wanted ordinal (rule 11)', () => {
      const set = { replicas: 2, ordinals: { start: 5 }, ...partition(1) };
      expectPlan(set, { 5: 'old ready', 6: 'old ready' }, remove(6));
      expectPlan(set, { 5: 'old ready', 6: 'ready' }, wait);
    });

    it('treats an empty rollingUpdate as a partition of 0 (rule 11)', () => {
      for (const set of [partition(0), { updateStrategy: { rollingUpdate: {} } }]) {
        expectPlan(set, { 0: 'old ready' }, remove(0));
        expectPlan({ ...set, ordinals: { start: 9 } }, { 9: 'old ready' }, remove(9));
      }
    });

    it("replaces one Pod if replicas isn't set, and none if it's 0 (rules 2 and 12)", () => {
      expectPlan({}, { 0: 'old ready' }, remove(0));
      expectPlan({ replicas: 0 }, {}, wait);
    });

    it('leaves old Pods alone with OnDelete (rule 11)', () => {
      const set = { replicas: 1, updateStrategy: { type: 'OnDelete' } };
      expectPlan(set, { 0: 'old ready' }, wait);
      const updateStrategy = { type: 'OnDelete', rollingUpdate: { partition: 1 } };
      expectPlan(
        { replicas: 2, updateStrategy, ...parallel },
        { 0: 'old ready', 1: 'old ready' },
        wait,
      );
    });

    it('creates a Pod from the newest revision, unless its ordinal keeps the old one (rule 14)', () => {
      const [old, newest] = [revisions.old, revisions.new];
      expectRevisions({}, { 0: newest, 3: newest });
      expectRevisions({ updateStrategy: { type: 'OnDelete' } }, { 0: newest });
      expectRevisions(partition(2), { 0: old, 1: old, 2: newest, 3: newest });
      for (const count of [4, 5])
        expectRevisions(partition(count), { 0: old, 1: old, 2: old, 3: old });
      const shifted = { ...partition(2), ordinals: { start: 5 } };
      expectRevisions(shifted, { 5: old, 6: old, 7: newest });
    });

    it('creates a Pod from updateRevision, even if the status is stale (rule 14)', () => {
      const set = web(1);
      set.status!.updateRevision = revisions.old;
      const message = 'The status still names the previous revision as its updateRevision';
      expect(revisionFor(set, 0, revisions.new), message).toBe(revisions.new);
    });

    it('uses the newest revision while there is no currentRevision (rule 14)', () => {
      const { status: _, ...set } = web(4, partition(2));
      expect(revisionFor(set, 0, revisions.new), 'The StatefulSet has no status yet').toBe(
        revisions.new,
      );
      const withEmptyStatus = { ...set, status: { replicas: 0 } };
      expect(
        revisionFor(withEmptyStatus, 0, revisions.new),
        'The status has no currentRevision yet',
      ).toBe(revisions.new);
    });

    testRandomSets();
    testScenarios();
  });
}
