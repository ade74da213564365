import { describe, expect, it } from 'vitest';
import { revisionFor } from '#exercise/controllers/statefulset';
import { revisions, web } from '../objects.ts';
import { callPlanPods, callRevisionFor, remove, wait } from './calls.ts';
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
      expect(callPlanPods({ replicas: 3 }, pods)).toEqual(remove(2));
      expect(callPlanPods({ replicas: 3 }, { ...pods, 2: 'ready' }), 'web-2 is new').toEqual(
        remove(1),
      );
    });

    it('does nothing when all Pods are new (rule 12)', () => {
      expect(callPlanPods({ replicas: 2 }, { 0: 'ready', 1: 'ready' })).toEqual(wait);
    });

    it('scales down before it updates (rules 9 and 12)', () => {
      const pods = { 0: 'old ready', 1: 'old ready', 2: 'ready' } as const;
      expect(callPlanPods({ replicas: 2 }, pods), 'web-2 is surplus').toEqual(remove(2));
    });

    it('replaces Pods one at a time, even with Parallel (rule 13)', () => {
      const pods = { 0: 'old ready', 1: 'old ready' } as const;
      const set = { replicas: 3, ...parallel };
      expect(callPlanPods(set, { ...pods, 2: 'old ready' })).toEqual(remove(2));
      expect(callPlanPods(set, { ...pods, 2: 'old ending' })).toEqual(wait);
      expect(callPlanPods(set, { ...pods, 2: 'starting' })).toEqual(wait);
      expect(callPlanPods(set, { ...pods, 2: 'ready' })).toEqual(remove(1));
    });

    it('pauses for any unavailable new Pod, even below the highest ordinal (rule 13)', () => {
      const set = { replicas: 3, ...parallel };
      for (const state of ['pending', 'unknown', 'ending', 'old ending'] as const)
        expect(callPlanPods(set, { 0: 'old ready', 1: state, 2: 'ready' })).toEqual(wait);
    });

    it("replaces one Pod if replicas isn't set, and none if it's 0 (rules 2 and 12)", () => {
      expect(callPlanPods({}, { 0: 'old ready' })).toEqual(remove(0));
      expect(callPlanPods({ replicas: 0 }, {})).toEqual(wait);
    });

    it('orders ordinals numerically, so 10 is replaced before 9 (rule 12)', () => {
      const set = { replicas: 2, ordinals: { start: 9 } };
      expect(callPlanPods(set, { 9: 'old ready', 10: 'old ready' })).toEqual(remove(10));
    });

    it("waits for the new Pod's minReadySeconds with Parallel (rule 13)", () => {
      const set = { replicas: 2, minReadySeconds: 7200, ...parallel };
      const plan = callPlanPods(set, { 0: 'old ready', 1: 'ready' });
      expect(plan, 'web-1 has been ready for 3600 seconds').toEqual(wait);
    });

    it("replaces an old Pod even if it isn't ready (rule 12)", () => {
      const pods = { 0: 'ready', 1: 'old starting' } as const;
      expect(callPlanPods({ replicas: 2, ...parallel }, pods)).toEqual(remove(1));
    });

    it("doesn't let a lower ordinal hold up higher ones (rules 12 and 13)", () => {
      const pods = { 0: 'starting', 1: 'ready', 2: 'old ready' } as const;
      expect(callPlanPods({ replicas: 3, ...parallel }, pods)).toEqual(remove(2));
      const withTerminatingPod = { ...pods, 0: 'ready', 1: 'old ending' } as const;
      expect(callPlanPods({ replicas: 3, ...parallel }, withTerminatingPod)).toEqual(remove(2));
      const partitioned = { replicas: 3, ...parallel, ...partition(1) };
      expect(
        callPlanPods(partitioned, { ...pods, 0: 'old starting' }),
        'web-0 keeps the old template',
      ).toEqual(remove(2));
    });

    it('treats every revision but the newest as old (rule 12)', () => {
      const pods = { 0: 'old ready', 1: 'older ready' } as const;
      const message = 'web-1 has the first revision and web-0 the second, and now there is a third';
      expect(callPlanPods({ replicas: 2 }, pods), message).toEqual(remove(1));
    });

    it('treats a Pod as old if its revision only shares a prefix or is missing (rule 12)', () => {
      for (const revisionKey of ['longer', 'shorter', 'none'] as const)
        expect(callPlanPods({ replicas: 1 }, { 0: `${revisionKey} ready` })).toEqual(remove(0));
    });

    it('uses updateRevision rather than a stale status (rule 12)', () => {
      expect(callPlanPods({ replicas: 1 }, { 0: 'old ready' }, 'late')).toEqual(remove(0));
    });

    it('treats the newer Pods as old after a rollback (rule 12)', () => {
      const plan = callPlanPods({ replicas: 2 }, { 0: 'ready', 1: 'old ready' }, 'back');
      expect(plan, 'web.status.currentRevision is the same as updateRevision').toEqual(remove(1));
    });

    it('creates a Pod from updateRevision, even if the status is stale (rule 14)', () => {
      const set = web(1);
      set.status!.updateRevision = revisions.old;
      const message = 'web.status.updateRevision is still the previous revision';
      expect(revisionFor(set, 0, revisions.new), message).toBe(revisions.new);
    });

    it("doesn't wait for surplus Pods with Parallel (rules 10 and 12)", () => {
      const pods = { 0: 'old ready', 1: 'ending' } as const;
      expect(callPlanPods({ replicas: 1, ...parallel }, pods)).toEqual(remove(0));
    });

    it('keeps the old template on as many low ordinals as partition says (rule 11)', () => {
      const pods = { 0: 'old ready', 1: 'old ready', 2: 'old ready', 3: 'ready' } as const;
      const set = { replicas: 4, ...partition(2) };
      expect(callPlanPods(set, pods)).toEqual(remove(2));
      expect(callPlanPods(set, { ...pods, 2: 'ready' }), 'web-2 is new').toEqual(wait);
      for (const count of [4, 5, 9])
        expect(callPlanPods({ replicas: 4, ...partition(count) }, pods)).toEqual(wait);
    });

    it('counts the partition from the first wanted ordinal (rule 11)', () => {
      const set = { replicas: 2, ordinals: { start: 5 }, ...partition(1) };
      expect(callPlanPods(set, { 5: 'old ready', 6: 'old ready' })).toEqual(remove(6));
      expect(callPlanPods(set, { 5: 'old ready', 6: 'ready' })).toEqual(wait);
    });

    it("updates every ordinal if partition isn't set (rule 11)", () => {
      const set = { replicas: 1, updateStrategy: { type: 'RollingUpdate' } };
      expect(callPlanPods(set, { 0: 'old ready' })).toEqual(remove(0));
    });

    it('treats an empty rollingUpdate as a partition of 0 (rule 11)', () => {
      for (const set of [partition(0), { updateStrategy: { rollingUpdate: {} } }]) {
        expect(callPlanPods(set, { 0: 'old ready' })).toEqual(remove(0));
        expect(callPlanPods({ ...set, ordinals: { start: 9 } }, { 9: 'old ready' })).toEqual(
          remove(9),
        );
      }
    });

    it('leaves old Pods alone with OnDelete (rule 11)', () => {
      const set = { replicas: 1, updateStrategy: { type: 'OnDelete' } };
      expect(callPlanPods(set, { 0: 'old ready' })).toEqual(wait);
      const updateStrategy = { type: 'OnDelete', rollingUpdate: { partition: 1 } };
      expect(
        callPlanPods(
          { replicas: 2, updateStrategy, ...parallel },
          { 0: 'old ready', 1: 'old ready' },
        ),
      ).toEqual(wait);
    });

    it('creates a Pod from the newest revision, unless its ordinal keeps the old one (rule 14)', () => {
      const [old, newest] = [revisions.old, revisions.new];
      expect(callRevisionFor({}, 0, 3)).toEqual([newest, newest]);
      expect(callRevisionFor({ updateStrategy: { type: 'OnDelete' } }, 0)).toEqual([newest]);
      expect(callRevisionFor(partition(2), 0, 1, 2, 3)).toEqual([old, old, newest, newest]);
      for (const count of [4, 5])
        expect(callRevisionFor(partition(count), 0, 1, 2, 3)).toEqual([old, old, old, old]);
      const shifted = { ...partition(2), ordinals: { start: 5 } };
      expect(callRevisionFor(shifted, 5, 6, 7), 'the first ordinal is 5').toEqual([
        old,
        old,
        newest,
      ]);
    });

    it('uses the newest revision while there is no currentRevision (rule 14)', () => {
      const { status: _, ...set } = web(4, partition(2));
      expect(revisionFor(set, 0, revisions.new), 'web has no status yet').toBe(revisions.new);
      const withEmptyStatus = { ...set, status: { replicas: 0 } };
      expect(
        revisionFor(withEmptyStatus, 0, revisions.new),
        'web.status has no currentRevision yet',
      ).toBe(revisions.new);
    });

    testRandomSets();
    testScenarios();
  });
}
