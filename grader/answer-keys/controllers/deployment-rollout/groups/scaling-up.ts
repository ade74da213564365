import { type ReplicaSet, sizeOf, sumOf } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { newReplicaSetSize } from '#exercise/controllers/deployment-rollout';
import { fencePosts } from '#reference/controllers/deployment-rollout';
import { attachCalls } from '#suite';
import { modelNewSize } from '../arbitraries/model.ts';
import { anySnapshots, deploymentOf, replicaSetsOf } from '../arbitraries/snapshots.ts';
import { callEach } from '../call-each.ts';
import { describeCall, describeDeployment, describeReplicaSet } from '../describe.ts';
import {
  createDeployment,
  createReplicaSet,
  type DeploymentOptions,
  timestampAt,
} from '../objects.ts';

/** Checks `newReplicaSetSize`. A failure shows the call and the arithmetic. */
function expectNewSize(
  options: DeploymentOptions,
  newSet: ReplicaSet | undefined,
  oldSets: ReplicaSet[],
  expected: number,
): void {
  const deployment = createDeployment(options);
  const names = oldSets.map(({ metadata }) => metadata?.name).join(', ');
  const call = `newReplicaSetSize(web, ${newSet ? 'young' : 'undefined'}, [${names}])`;
  const sets = newSet ? [newSet, ...oldSets] : oldSets;
  attachCalls(() => [
    describeCall(call, [describeDeployment(deployment), ...sets.map(describeReplicaSet)]),
  ]);
  const size = newReplicaSetSize(deployment, newSet, oldSets);
  const desired = options.replicas ?? 1;
  const { maxSurge } = fencePosts(deployment);
  const total = sumOf(sets, sizeOf);
  const room = Math.max(0, desired + maxSurge - total);
  const message =
    expected < (newSet ? sizeOf(newSet) : 0) + room
      ? `Rule${size > desired ? ' 5' : 's 4 and 5'}: Here, the desired count of ${desired} is what limits the new ReplicaSet`
      : `Rule 4: The sizes add up to ${total} and the limit is ${desired} + ${maxSurge} = ${desired + maxSurge}, so the new ReplicaSet ${room > 0 ? `grows by ${room}` : 'keeps its size'}`;
  expect(size, message).toBe(expected);
}

/**
 * Tests `newReplicaSetSize`. The new ReplicaSet, named `young` here, grows until all sizes add up
 * to `replicas + surge` (rule 4 in the exercise's brief.md), but never beyond `replicas` (rule 5).
 */
export function testScalingUp(): void {
  describe('Scaling up', () => {
    const tenReplicas = { replicas: 10, surge: 3 };

    it('takes all the room that maxSurge leaves', () => {
      expectNewSize(tenReplicas, createReplicaSet('young', 0), [createReplicaSet('old', 10)], 3);
      const olds = [createReplicaSet('old', 5), createReplicaSet('older', 3)];
      expectNewSize(tenReplicas, createReplicaSet('young', 3), olds, 5);
    });

    it('never exceeds the desired count', () => {
      const largeSurge = { replicas: 6, surge: 10 };
      expectNewSize(largeSurge, createReplicaSet('young', 2), [createReplicaSet('old', 5)], 6);
    });

    it("treats a ReplicaSet that doesn't exist yet as size 0", () => {
      expectNewSize(tenReplicas, undefined, [createReplicaSet('old', 10)], 3);
      expectNewSize({ replicas: 4 }, undefined, [], 4);
    });

    it('keeps its size when there is no room', () => {
      const surgeOfTwo = { replicas: 10, surge: 2 };
      expectNewSize(surgeOfTwo, createReplicaSet('young', 2), [createReplicaSet('old', 10)], 2);
      expectNewSize(surgeOfTwo, createReplicaSet('young', 5), [createReplicaSet('old', 10)], 5);
      const noSurge = { replicas: 10, surge: 0 };
      expectNewSize(noSurge, undefined, [createReplicaSet('old', 10)], 0);
    });

    it('shrinks an oversized ReplicaSet to the desired count, whatever the other sizes', () => {
      const smaller = { replicas: 10, surge: 2 };
      expectNewSize(smaller, createReplicaSet('young', 11), [createReplicaSet('old', 2)], 10);
      expectNewSize({ replicas: 0 }, createReplicaSet('young', 3), [], 0);
    });

    it('counts sizes, not running Pods', () => {
      const outgoing = createReplicaSet('old', 2, { running: 9, available: 9 });
      const surgeOfOne = { replicas: 10, surge: 1 };
      expectNewSize(surgeOfOne, createReplicaSet('young', 4), [outgoing], 9);
    });

    it('counts an old ReplicaSet that is being deleted', () => {
      const { metadata, ...rest } = createReplicaSet('old', 10);
      const outgoing = { ...rest, metadata: { ...metadata, deletionTimestamp: timestampAt(0) } };
      expectNewSize(tenReplicas, createReplicaSet('young', 0), [outgoing], 3);
    });

    it('ignores the status of the Deployment and of the new ReplicaSet', () => {
      const status = { replicas: 20, updatedReplicas: 1, availableReplicas: 1 };
      const young = createReplicaSet('young', 2, { available: 0, running: 5 });
      const size = newReplicaSetSize({ ...createDeployment(tenReplicas), status }, young, [
        createReplicaSet('old', 8),
      ]);
      expect(
        size,
        'Rule 4: The sizes add up to 2 + 8 and the limit is 13, so the new ReplicaSet grows by 3',
      ).toBe(5);
    });

    it('bases a percentage on the desired count, and counts every old ReplicaSet', () => {
      const olds = Array.from({ length: 12 }, (_, i) => createReplicaSet(`old-${i}`, 1));
      const options = { replicas: 11, surge: '30%', unavailable: 5 };
      expectNewSize(options, createReplicaSet('young', 1), olds, 3);
    });

    it('defaults a missing size to 1', () => {
      expect(
        newReplicaSetSize(createDeployment(), undefined, [{}]),
        'Rule 4: The old size defaults to 1, and the limit is 1 + 1 = 2',
      ).toBe(1);
      expect(
        newReplicaSetSize(createDeployment({ replicas: 3, surge: 0 }), {}, [{}]),
        'Rule 4: Both sizes default to 1 and the limit is 3, so the new ReplicaSet grows by 1',
      ).toBe(2);
    });

    it('returns the right size for random inputs', async () => {
      const property = fc.property(anySnapshots, (snapshots) => {
        const argLists = snapshots.map((snapshot) => [
          deploymentOf(snapshot),
          ...replicaSetsOf(snapshot),
        ]);
        for (const [i, size] of callEach(newReplicaSetSize, argLists).entries()) {
          const { rolling, young, olds } = snapshots[i]!;
          const message = 'Rules 4 and 5. Compared: the result of newReplicaSetSize';
          expect(size, message).toBe(modelNewSize(rolling, young.size, olds));
        }
      });
      await fc.assert(property, { numRuns: 1 });
    });
  });
}
