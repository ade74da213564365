import type { ReplicaSet } from 'course/kit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { newReplicaSetSize } from '#exercise/controllers/deployment-rollout';
import { attachCalls } from '#suite';
import { modelNewSize } from '../arbitraries/model.ts';
import {
  anySnapshot,
  deploymentOf,
  describeSnapshot,
  replicaSetsOf,
} from '../arbitraries/snapshots.ts';
import { callEach } from '../call-each.ts';
import { describeCall, describeDeployment, describeReplicaSet } from '../describe.ts';
import {
  createDeployment,
  createReplicaSet,
  type DeploymentOptions,
  timestampAt,
} from '../objects.ts';

/** Calls `newReplicaSetSize` and logs the call, to be shown if the test fails. */
function getNewSize(
  options: DeploymentOptions,
  newSet: ReplicaSet | undefined,
  ...oldSets: ReplicaSet[]
): number {
  const deployment = createDeployment(options);
  const names = oldSets.map(({ metadata }) => metadata?.name).join(', ');
  const call = `newReplicaSetSize(web, ${newSet ? 'young' : 'undefined'}, [${names}])`;
  const sets = newSet ? [newSet, ...oldSets] : oldSets;
  attachCalls(() => [
    describeCall(call, [describeDeployment(deployment), ...sets.map(describeReplicaSet)]),
  ]);
  return newReplicaSetSize(deployment, newSet, oldSets);
}

/**
 * Tests `newReplicaSetSize`. The new ReplicaSet, named `young` here, grows until all sizes add up
 * to `replicas + surge` (rule 4 in the exercise's brief.md), but never beyond `replicas` (rule 5).
 */
export function testScalingUp(): void {
  describe('Scaling up', () => {
    const tenReplicas = { replicas: 10, surge: 3 };

    it('takes all the room that maxSurge leaves', () => {
      expect(
        getNewSize(tenReplicas, createReplicaSet('young', 0), createReplicaSet('old', 10)),
        'Rule 4: 13 - 10',
      ).toBe(3);
      const sizes = [
        createReplicaSet('young', 3),
        createReplicaSet('old', 5),
        createReplicaSet('older', 3),
      ] as const;
      expect(getNewSize(tenReplicas, ...sizes), 'Rule 4: 3, and 13 - 11 more').toBe(5);
    });

    it("treats a ReplicaSet that doesn't exist yet as size 0", () => {
      expect(
        getNewSize(tenReplicas, undefined, createReplicaSet('old', 10)),
        'Rule 4: 13 - 10',
      ).toBe(3);
      expect(getNewSize({ replicas: 4 }, undefined), 'Rules 4 and 5: no old ReplicaSets').toBe(4);
    });

    it('keeps its size when there is no room', () => {
      const surgeOfTwo = { replicas: 10, surge: 2 };
      expect(
        getNewSize(surgeOfTwo, createReplicaSet('young', 2), createReplicaSet('old', 10)),
        'Rule 4: 12 of 12',
      ).toBe(2);
      expect(
        getNewSize(surgeOfTwo, createReplicaSet('young', 5), createReplicaSet('old', 10)),
        'Rule 4: 15 of 12',
      ).toBe(5);
      const noSurge = { replicas: 10, surge: 0 };
      expect(getNewSize(noSurge, undefined, createReplicaSet('old', 10)), 'Rule 4: 10 of 10').toBe(
        0,
      );
    });

    it('never exceeds the desired count', () => {
      const largeSurge = { replicas: 6, surge: 10 };
      expect(
        getNewSize(largeSurge, createReplicaSet('young', 2), createReplicaSet('old', 5)),
        'Rule 5',
      ).toBe(6);
    });

    it('shrinks an oversized ReplicaSet to the desired count, whatever the other sizes', () => {
      const smaller = { replicas: 10, surge: 2 };
      expect(
        getNewSize(smaller, createReplicaSet('young', 11), createReplicaSet('old', 2)),
        'Rule 5',
      ).toBe(10);
      expect(
        getNewSize({ replicas: 0 }, createReplicaSet('young', 3)),
        'Rule 5: the desired count is 0',
      ).toBe(0);
    });

    it('counts sizes, not running Pods', () => {
      const outgoing = createReplicaSet('old', 2, { running: 9, available: 9 });
      const surgeOfOne = { replicas: 10, surge: 1 };
      expect(
        getNewSize(surgeOfOne, createReplicaSet('young', 4), outgoing),
        'Rule 4: 4, and 11 - 6 more',
      ).toBe(9);
    });

    it('counts an old ReplicaSet that is being deleted', () => {
      const { metadata, ...rest } = createReplicaSet('old', 10);
      const outgoing = { ...rest, metadata: { ...metadata, deletionTimestamp: timestampAt(0) } };
      expect(
        getNewSize(tenReplicas, createReplicaSet('young', 0), outgoing),
        'Rule 4: 13 - 10',
      ).toBe(3);
    });

    it('ignores the status of the Deployment and of the new ReplicaSet', () => {
      const status = { replicas: 20, updatedReplicas: 1, availableReplicas: 1 };
      const young = createReplicaSet('young', 2, { available: 0, running: 5 });
      const size = newReplicaSetSize({ ...createDeployment(tenReplicas), status }, young, [
        createReplicaSet('old', 8),
      ]);
      expect(size, 'Rule 4: 2, and 13 - 10 more').toBe(5);
    });

    it('bases a percentage on the desired count, and counts every old ReplicaSet', () => {
      const olds = Array.from({ length: 12 }, (_, i) => createReplicaSet(`old-${i}`, 1));
      const options = { replicas: 11, surge: '30%', unavailable: 5 };
      expect(
        getNewSize(options, createReplicaSet('young', 1), ...olds),
        'Rule 4: 1, and 15 - 13 more',
      ).toBe(3);
    });

    it('defaults a missing size to 1', () => {
      expect(newReplicaSetSize(createDeployment(), undefined, [{}]), 'Rule 4: 2 - 1').toBe(1);
      expect(
        newReplicaSetSize(createDeployment({ replicas: 3, surge: 0 }), {}, [{}]),
        'Rule 4: 3 - 1',
      ).toBe(2);
    });

    it('returns the right size for random inputs', () => {
      const property = fc.property(casesOf(anySnapshot, 60), (snapshots) => {
        const argLists = snapshots.map((snapshot) => [
          deploymentOf(snapshot),
          ...replicaSetsOf(snapshot),
        ]);
        for (const [i, size] of callEach(newReplicaSetSize, argLists).entries()) {
          const { rolling, young, olds } = snapshots[i]!;
          const message = `Rules 4 and 5. ${describeSnapshot(snapshots[i]!)}`;
          expect(size, message).toBe(modelNewSize(rolling, young.size, olds));
        }
      });
      fc.assert(property, { numRuns: 1 });
    });
  });
}
