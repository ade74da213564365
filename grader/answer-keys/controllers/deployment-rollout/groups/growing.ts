import type { ReplicaSet } from 'course/kit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { newReplicaSetSize } from '#exercise/controllers/deployment-rollout';
import { attachCalls } from '#suite';
import { grow } from '../arbitraries/model.ts';
import { anyMoment, deploymentOf, describeMoment, setsOf } from '../arbitraries/moments.ts';
import { callEach } from '../call-each.ts';
import { describeCall, describeDeployment, describeReplicaSet } from '../describe.ts';
import {
  createDeployment,
  createReplicaSet,
  type DeploymentOptions,
  timestampAt,
} from '../objects.ts';

/** Asks for the size of the new ReplicaSet. */
function askSize(
  wish: DeploymentOptions,
  newSet: ReplicaSet | undefined,
  ...oldSets: ReplicaSet[]
): number {
  const deployment = createDeployment(wish);
  const names = oldSets.map(({ metadata }) => metadata?.name).join(', ');
  const call = `newReplicaSetSize(web, ${newSet ? 'young' : 'undefined'}, [${names}])`;
  const sets = newSet ? [newSet, ...oldSets] : oldSets;
  attachCalls(() => [
    describeCall(call, [describeDeployment(deployment), ...sets.map(describeReplicaSet)]),
  ]);
  return newReplicaSetSize(deployment, newSet, oldSets);
}

/** Scaling up. */
export function testGrowing(): void {
  describe('Scaling up', () => {
    const ten = { replicas: 10, surge: 3 };

    it('takes all the room that maxSurge leaves', () => {
      expect(
        askSize(ten, createReplicaSet('young', 0), createReplicaSet('old', 10)),
        'Rule 4: 13 - 10',
      ).toBe(3);
      const sizes = [
        createReplicaSet('young', 3),
        createReplicaSet('old', 5),
        createReplicaSet('older', 3),
      ] as const;
      expect(askSize(ten, ...sizes), 'Rule 4: 3, and 13 - 11 more').toBe(5);
    });

    it("treats a ReplicaSet that doesn't exist yet as size 0", () => {
      expect(askSize(ten, undefined, createReplicaSet('old', 10)), 'Rule 4: 13 - 10').toBe(3);
      expect(askSize({ replicas: 4 }, undefined), 'Rules 4 and 5: no old ReplicaSets').toBe(4);
    });

    it('keeps its size when there is no room', () => {
      const full = { replicas: 10, surge: 2 };
      expect(
        askSize(full, createReplicaSet('young', 2), createReplicaSet('old', 10)),
        'Rule 4: 12 of 12',
      ).toBe(2);
      expect(
        askSize(full, createReplicaSet('young', 5), createReplicaSet('old', 10)),
        'Rule 4: 15 of 12',
      ).toBe(5);
      const none = { replicas: 10, surge: 0 };
      expect(askSize(none, undefined, createReplicaSet('old', 10)), 'Rule 4: 10 of 10').toBe(0);
    });

    it('never exceeds the desired count', () => {
      const room = { replicas: 6, surge: 10 };
      expect(
        askSize(room, createReplicaSet('young', 2), createReplicaSet('old', 5)),
        'Rule 5',
      ).toBe(6);
    });

    it('shrinks an oversized ReplicaSet to the desired count, whatever the other sizes', () => {
      const smaller = { replicas: 10, surge: 2 };
      expect(
        askSize(smaller, createReplicaSet('young', 11), createReplicaSet('old', 2)),
        'Rule 5',
      ).toBe(10);
      expect(
        askSize({ replicas: 0 }, createReplicaSet('young', 3)),
        'Rule 5: the desired count is 0',
      ).toBe(0);
    });

    it('counts sizes, not running Pods', () => {
      const leaving = createReplicaSet('old', 2, { running: 9, available: 9 });
      const one = { replicas: 10, surge: 1 };
      expect(
        askSize(one, createReplicaSet('young', 4), leaving),
        'Rule 4: 4, and 11 - 6 more',
      ).toBe(9);
    });

    it('counts an old ReplicaSet that is being deleted', () => {
      const { metadata, ...rest } = createReplicaSet('old', 10);
      const leaving = { ...rest, metadata: { ...metadata, deletionTimestamp: timestampAt(0) } };
      expect(askSize(ten, createReplicaSet('young', 0), leaving), 'Rule 4: 13 - 10').toBe(3);
    });

    it('ignores the status of the Deployment and of the new ReplicaSet', () => {
      const status = { replicas: 20, updatedReplicas: 1, availableReplicas: 1 };
      const young = createReplicaSet('young', 2, { available: 0, running: 5 });
      const size = newReplicaSetSize({ ...createDeployment(ten), status }, young, [
        createReplicaSet('old', 8),
      ]);
      expect(size, 'Rule 4: 2, and 13 - 10 more').toBe(5);
    });

    it('bases a percentage on the desired count, and counts every old ReplicaSet', () => {
      const olds = Array.from({ length: 12 }, (_, i) => createReplicaSet(`old-${i}`, 1));
      const wish = { replicas: 11, surge: '30%', unavailable: 5 };
      expect(
        askSize(wish, createReplicaSet('young', 1), ...olds),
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
      const property = fc.property(casesOf(anyMoment, 60), (moments) => {
        const questions = moments.map((moment) => [deploymentOf(moment), ...setsOf(moment)]);
        for (const [i, size] of callEach(newReplicaSetSize, questions).entries()) {
          const { rolling, young, olds } = moments[i]!;
          const why = `Rules 4 and 5. ${describeMoment(moments[i]!)}`;
          expect(size, why).toBe(grow(rolling, young.size, olds));
        }
      });
      fc.assert(property, { numRuns: 1 });
    });
  });
}
