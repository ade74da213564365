import { type ReplicaSet, replicaSetName } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { oldReplicaSetSizes } from '#exercise/controllers/deployment-rollout';
import { copyBack } from '#suite';
import { modelOldSizes } from '../arbitraries/model.ts';
import { anySnapshots, deploymentOf, replicaSetsOf } from '../arbitraries/snapshots.ts';
import { callEach } from '../call-each.ts';
import {
  applySizes,
  createDeployment,
  createReplicaSet,
  type DeploymentOptions,
} from '../objects.ts';
import { expectOldSizes, oldSizes } from './expect-old-sizes.ts';

/**
 * Tests `oldReplicaSetSizes`, which shrinks the old ReplicaSets in a rolling update (rules 6 to 8
 * in the exercise's brief.md).
 * The budget is the old sizes plus the available new Pods, minus the minimum that must be
 * available. Nothing shrinks unless it's positive (rule 6). Unavailable Pods go first, up to the
 * budget (rule 7), then available Pods above the minimum (rule 8).
 * The set named `young` is the new one, and `at` is a set's creation time.
 */
export function testScalingDown(): void {
  describe('Scaling down', () => {
    /** At least 8 Pods must stay available. */
    const tenReplicas: DeploymentOptions = { replicas: 10, surge: 3, unavailable: 2 };

    it('scales down by as many Pods as may be unavailable', () => {
      expectOldSizes(
        'Rules 8 and 6',
        tenReplicas,
        [createReplicaSet('young', 0), createReplicaSet('old', 10)],
        { old: 8 },
      );
    });

    it('scales down further for each available new Pod', () => {
      expectOldSizes(
        'Rules 8 and 6',
        tenReplicas,
        [createReplicaSet('young', 5, { available: 3 }), createReplicaSet('old', 8)],
        { old: 5 },
      );
    });

    it("doesn't scale down while the new Pods aren't coming up", () => {
      const newSet = createReplicaSet('young', 5, { available: 0 });
      expectOldSizes('Rule 6', tenReplicas, [newSet, createReplicaSet('old', 8)], { old: 8 });
      const broken = createReplicaSet('old', 8, { available: 7 });
      expectOldSizes('Rule 6', tenReplicas, [newSet, broken], { old: 8 });
    });

    it('removes unavailable Pods first, even though that frees no room for others', () => {
      const broken = createReplicaSet('old', 10, { available: 8 });
      expectOldSizes('Rules 7 and 8', tenReplicas, [createReplicaSet('young', 0), broken], {
        old: 8,
      });
      const worse = createReplicaSet('old', 10, { available: 5 });
      expectOldSizes('Rules 7 and 8', tenReplicas, [createReplicaSet('young', 0), worse], {
        old: 8,
      });
    });

    it('empties the oldest ReplicaSet before the next, breaking ties by name', () => {
      const olds = [
        createReplicaSet('c', 3, { at: 9 }),
        createReplicaSet('b', 3, { at: 1 }),
        createReplicaSet('a', 2, { at: 1 }),
      ];
      expectOldSizes('Rule 8', tenReplicas, [createReplicaSet('young', 4), ...olds], {
        a: 0,
        b: 1,
        c: 3,
      });
    });

    it('removes broken Pods from every old ReplicaSet before any healthy ones', () => {
      const olds = [
        createReplicaSet('a', 4, { at: 1 }),
        createReplicaSet('b', 4, { at: 2, available: 1 }),
      ];
      expectOldSizes('Rules 7 and 8', tenReplicas, [createReplicaSet('young', 5), ...olds], {
        a: 2,
        b: 1,
      });
    });

    it('spends the budget for broken Pods on the oldest ReplicaSet first', () => {
      const old = createReplicaSet('old', 6, { at: 5, available: 3 });
      const older = createReplicaSet('older', 4, { at: 1, available: 2 });
      expectOldSizes('Rules 7 and 6', tenReplicas, [createReplicaSet('young', 1), old, older], {
        old: 5,
        older: 2,
      });
    });

    it('takes available Pods only from what is left after removing the broken ones', () => {
      const partlyBroken = createReplicaSet('old', 6, { available: 2 });
      expectOldSizes('Rules 7 and 8', tenReplicas, [createReplicaSet('young', 10), partlyBroken], {
        old: 0,
      });
    });

    it('removes only broken Pods if too few are available', () => {
      expectOldSizes(
        'Rules 7 and 8',
        tenReplicas,
        [createReplicaSet('young', 3), createReplicaSet('old', 9, { available: 4 })],
        { old: 5 },
      );
    });

    it("doesn't count a Pod that is ready but not yet available", () => {
      const newSet = createReplicaSet('young', 5, { ready: 5, available: 1 });
      expectOldSizes('Rules 8 and 6', tenReplicas, [newSet, createReplicaSet('old', 8)], {
        old: 7,
      });
      const olds = [
        createReplicaSet('a', 5, { at: 1 }),
        createReplicaSet('b', 5, { at: 2, ready: 5, available: 3 }),
      ];
      expectOldSizes('Rule 7', tenReplicas, [createReplicaSet('young', 0), ...olds], {
        a: 5,
        b: 3,
      });
    });

    it('never scales an old ReplicaSet up when the budget is negative', () => {
      expectOldSizes(
        'Rule 6',
        tenReplicas,
        [createReplicaSet('young', 1), createReplicaSet('old', 5, { available: 3 })],
        { old: 5 },
      );
    });

    it('derives the number of unavailable Pods from the size', () => {
      const olds = [
        createReplicaSet('a', 5, { at: 1 }),
        createReplicaSet('b', 5, { at: 2, running: 8 }),
      ];
      expectOldSizes('Rules 7 and 8', tenReplicas, [createReplicaSet('young', 0), ...olds], {
        a: 3,
        b: 5,
      });
    });

    it('removes all old Pods at once if none have to be available', () => {
      for (const options of [{ replicas: 0 }, { replicas: 3, unavailable: '120%' }]) {
        const olds = [
          createReplicaSet('a', 0, { at: 1 }),
          createReplicaSet('b', 3, { at: 2, available: 2 }),
        ];
        expectOldSizes('Rules 7 and 8', options, [createReplicaSet('young', 0), ...olds], {
          a: 0,
          b: 0,
        });
      }
    });

    it('gives rule 8 its own limit, which can exceed the budget', () => {
      const olds = [
        createReplicaSet('a', 5, { at: 1, available: 7, running: 7 }),
        createReplicaSet('b', 4, { at: 2 }),
      ];
      expectOldSizes('Rules 8 and 7', tenReplicas, [createReplicaSet('young', 0), ...olds], {
        a: 2,
        b: 4,
      });
    });

    it('bases the budget on sizes, not on Pods that are about to be removed', () => {
      const shrinking = createReplicaSet('old', 8, { available: 10, running: 10 });
      expectOldSizes('Rule 6', tenReplicas, [createReplicaSet('young', 0), shrinking], { old: 8 });
    });

    it('counts all available Pods of a new ReplicaSet that is shrinking', () => {
      const newSet = createReplicaSet('young', 3, { available: 5, running: 5 });
      expectOldSizes('Rules 6 and 8', tenReplicas, [newSet, createReplicaSet('old', 5)], {
        old: 3,
      });
    });

    it('orders by age, even if a rollback gave the oldest a higher revision', () => {
      const olds = [
        createReplicaSet('a', 4, { at: 1, revision: 3 }),
        createReplicaSet('b', 4, { at: 2, revision: 2 }),
      ];
      expectOldSizes('Rule 8', tenReplicas, [createReplicaSet('young', 2), ...olds], {
        a: 2,
        b: 4,
      });
    });

    it('finds no broken Pods in an old ReplicaSet with more available Pods than its size', () => {
      const shrinking = createReplicaSet('a', 2, { at: 1, available: 4, running: 4 });
      const broken = createReplicaSet('b', 6, { at: 2, available: 3 });
      expectOldSizes(
        'Rules 7 and 8',
        tenReplicas,
        [createReplicaSet('young', 3), shrinking, broken],
        { a: 0, b: 3 },
      );
    });

    it('handles many old ReplicaSets', () => {
      const names = Array.from({ length: 12 }, (_, i) => `old-${i}`);
      const olds = names.map((name, at) => createReplicaSet(name, 1, { at }));
      const allZero = Object.fromEntries(names.map((name) => [name, 0]));
      expectOldSizes('Rule 8', tenReplicas, [createReplicaSet('young', 10), ...olds], allZero);
    });

    it('defaults a missing size to 1, and a missing status to no available Pods', () => {
      const olds = ['a', 'b'].map((name) => ({ metadata: { name } }));
      const sizes = oldReplicaSetSizes(createDeployment({ replicas: 1, surge: 1 }), {}, olds);
      expect(
        applySizes(sizes, olds),
        `Rule 7: Each size defaults to 1 and no Pod is available, so the budget is 2 + 0 - 1 = 1. ${oldSizes}`,
      ).toEqual({ a: 0, b: 1 });
    });

    it("doesn't modify its arguments", () => {
      const olds = [createReplicaSet('b', 6, { at: 2 }), createReplicaSet('a', 3, { at: 1 })];
      const inputs = [createDeployment(tenReplicas), createReplicaSet('young', 4), olds];
      const { args } = copyBack(oldReplicaSetSizes, ...inputs);
      const [, , after] = args as [unknown, unknown, ReplicaSet[]];
      expect(
        after.map(replicaSetName),
        'Rule 7. Compared: the names in oldSets after the call',
      ).toEqual(['b', 'a']);
      expect(args, 'Rule 7. Compared: the arguments after the call').toEqual(inputs);
    });

    it('returns the right sizes for random inputs', async () => {
      const property = fc.property(anySnapshots, (snapshots) => {
        const argLists = snapshots.map((snapshot) => [
          deploymentOf(snapshot),
          ...replicaSetsOf(snapshot),
        ]);
        for (const [i, sizes] of callEach(oldReplicaSetSizes, argLists).entries()) {
          const { rolling, young: newSet, olds } = snapshots[i]!;
          const message = `Rules 6 to 8. ${oldSizes}`;
          expect(applySizes(sizes, replicaSetsOf(snapshots[i]!)[1]), message).toEqual(
            modelOldSizes(rolling, newSet, olds),
          );
        }
      });
      await fc.assert(property, { numRuns: 1 });
    });
  });
}
