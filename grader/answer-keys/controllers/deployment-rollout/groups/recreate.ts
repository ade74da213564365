import { ApiError } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { anyRecreateCases, expectRecreateCases } from '../arbitraries/recreate-cases.ts';
import { createReplicaSet, type DeploymentOptions, progressing, timestampAt } from '../objects.ts';
import { imageOf, ownerReferenceTo, podOwnedBy, World } from '../world.ts';
import { expectSizes, expectStep, expectSyncToThrow, writes } from './expect-step.ts';

const threeReplicas: DeploymentOptions = { replicas: 3, recreate: true };
const scaleAnnotations = { desired: 3, max: 3 };
const oldSet = (size: number, overrides = {}) =>
  createReplicaSet('old', size, { ...scaleAnnotations, revision: 1, ...overrides });
const newSet = (size: number, overrides = {}) =>
  createReplicaSet('young', size, {
    ...scaleAnnotations,
    image: 'v2',
    revision: 2,
    at: 9,
    ...overrides,
  });
const apiErrors = [
  [409, 'Conflict'],
  [404, 'NotFound'],
  [500, 'InternalError'],
] as const;
const created = ['the new one is created with size 3'];

/**
 * Tests the Recreate strategy, which waits for all old Pods to stop before starting new ones.
 * `world.step()` runs one sync and describes its writes. The ReplicaSet named `young` is the new
 * one, and `running` sets a ReplicaSet's `status.replicas`. Rule numbers refer to the exercise's
 * brief.md.
 */
export function testRecreate(): void {
  describe('Recreate', () => {
    it('scales all old ReplicaSets to 0 before creating the new one', () => {
      const world = new World(threeReplicas, [
        oldSet(2),
        createReplicaSet('older', 1, scaleAnnotations),
      ]);
      expect(world.step().sort(), `Rule 13. ${writes}, sorted`).toEqual([
        'old gets size 0',
        'older gets size 0',
      ]);
    });

    it('stops after scaling, even if there are no Pods to wait for', () => {
      const world = new World(threeReplicas, [oldSet(2, { running: 0, available: 0 })]);
      expectStep(
        world,
        ['old gets size 0'],
        'Rule 13: A size changes, so #endOldPods must return true',
      );
      expectStep(
        world,
        created,
        'Rules 13 to 15: The second sync is the ordinary case: no size changes and no Pod is left, so #endOldPods must return false',
      );
    });

    it("waits while an old ReplicaSet's status still counts Pods", () => {
      const world = new World(threeReplicas, [
        oldSet(0, { running: 1 }),
        createReplicaSet('older', 0, scaleAnnotations),
      ]);
      expectStep(
        world,
        [],
        'Rule 14: The status of `old` still counts a Pod, so #endOldPods must return true',
      );
      world.updateReplicaSetStatuses();
      expectStep(
        world,
        created,
        'Rule 14: The second sync is the ordinary case: no status counts a Pod anymore, so #endOldPods must return false',
      );
    });

    it('checks the status of every old ReplicaSet', () => {
      const world = new World(threeReplicas, [
        oldSet(0),
        createReplicaSet('older', 0, { ...scaleAnnotations, running: 1 }),
      ]);
      expectStep(world, [], 'Rule 14: ReplicaSet `older` has a status.replicas of 1');
    });

    it('waits for the Pods of every old ReplicaSet', () => {
      const world = new World(threeReplicas, [
        oldSet(0),
        createReplicaSet('older', 0, scaleAnnotations),
      ]);
      world.cluster.server.place('pods', podOwnedBy('leaving', 'older', 'Running'));
      expectStep(
        world,
        [],
        "Rule 15: A running Pod's controller has the uid of `older`, so #endOldPods must return true",
      );
    });

    it('waits for the twelfth old ReplicaSet too', () => {
      const olds = Array.from({ length: 12 }, (_, i) =>
        createReplicaSet(`old-${i}`, 0, scaleAnnotations),
      );
      const world = new World(threeReplicas, olds);
      world.cluster.server.place('pods', podOwnedBy('leaving', 'old-11', 'Running'));
      expectStep(world, [], 'Rule 15: A Pod of `old-11` is still running');
      const stillRunning = createReplicaSet('old-11', 0, { ...scaleAnnotations, running: 1 });
      const other = new World(threeReplicas, [...olds.slice(0, 11), stillRunning]);
      expectStep(other, [], 'Rule 14: ReplicaSet `old-11` has a status.replicas of 1');
    });

    it('waits for terminating Pods', () => {
      const world = new World(threeReplicas, [
        oldSet(0),
        createReplicaSet('older', 0, scaleAnnotations),
      ]);
      const { server } = world.cluster;
      const { metadata, ...rest } = podOwnedBy('leaving', 'old', 'Running');
      const deletionTimestamp = '2025-01-01T00:00:00Z';
      server.place('pods', { ...rest, metadata: { ...metadata, deletionTimestamp } });
      expectStep(world, [], 'Rule 15: The Pod is being deleted, but is still running');
      server.delete('pods', 'default', 'leaving', { gracePeriodSeconds: 0 });
      expectStep(
        world,
        created,
        'Rule 15: The second sync is the ordinary case: the last old Pod is gone, so #endOldPods must return false',
      );
    });

    it('waits however long a Pod takes to terminate', () => {
      const status = { conditions: [progressing('False', 'ProgressDeadlineExceeded')] };
      const world = new World(threeReplicas, [oldSet(0)], { status });
      const { metadata } = podOwnedBy('stuck', 'old');
      world.cluster.server.place('pods', {
        metadata: { ...metadata, deletionTimestamp: timestampAt(-3600) },
        status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }] },
      });
      const message =
        "Rule 15: The Pod isn't ready, and all deadlines have passed, but it's still running";
      expectStep(world, [], message);
    });

    it('waits even if the new ReplicaSet already exists, as after a rollback', () => {
      const world = new World(threeReplicas, [oldSet(0), newSet(0)]);
      world.cluster.server.place('pods', podOwnedBy('leaving', 'old', 'Running'));
      expectStep(world, [], 'Rule 15: A Pod of `old` is still running');
    });

    it("doesn't wait for finished Pods", () => {
      const world = new World(threeReplicas, [oldSet(0)]);
      for (const phase of ['Failed', 'Succeeded'])
        world.cluster.server.place('pods', podOwnedBy(phase.toLowerCase(), 'old', phase));
      expectStep(
        world,
        created,
        'Rule 15: Every old Pod has finished, so #endOldPods must return false',
      );
    });

    it("doesn't wait for a finished Pod that is being deleted", () => {
      const world = new World(threeReplicas, [oldSet(0)]);
      const { metadata, ...rest } = podOwnedBy('ended', 'old', 'Failed');
      const deletionTimestamp = '2025-01-01T00:00:00Z';
      world.cluster.server.place('pods', { ...rest, metadata: { ...metadata, deletionTimestamp } });
      expectStep(
        world,
        created,
        'Rule 15: Every old Pod has finished, so #endOldPods must return false',
      );
    });

    it('waits for a Pod in any other phase, or with no phase', () => {
      for (const phase of ['Running', 'Pending', 'Unknown', undefined]) {
        const world = new World(threeReplicas, [oldSet(0)]);
        world.cluster.server.place('pods', podOwnedBy('a', 'old', phase));
        expectStep(
          world,
          [],
          `Rule 15: An old Pod's phase is ${phase ?? 'missing'}, so it hasn't finished, and #endOldPods must return true`,
        );
      }
    });

    it("doesn't wait for Pods of the new ReplicaSet, of other controllers, or with no controller", () => {
      const world = new World(threeReplicas, [oldSet(0), newSet(1)]);
      const { server } = world.cluster;
      for (const owner of ['young', 'other'])
        server.place('pods', podOwnedBy(`of-${owner}`, owner, 'Running'));
      server.create('pods', { metadata: { name: 'free' } });
      const sameName = podOwnedBy('of-an-earlier-old', 'old', 'Running');
      sameName.metadata!.ownerReferences![0]!.uid = 'uid-of-an-earlier-one';
      server.place('pods', sameName);
      expectStep(
        world,
        ['young gets size 3'],
        "Rule 15: No Pod's controller has the uid of `old`, though one has its name, so #endOldPods must return false",
      );
    });

    it("considers only the controller among a Pod's owners", () => {
      const world = new World(threeReplicas, [oldSet(0)]);
      const { server } = world.cluster;
      const other = podOwnedBy('other', 'other', 'Running');
      other.metadata!.ownerReferences!.unshift(ownerReferenceTo('old'));
      server.place('pods', other);
      expectStep(world, created, 'Rule 15: ReplicaSet `old` owns the Pod, but does not control it');
      const second = new World(threeReplicas, [oldSet(0)]);
      const ownedPod = podOwnedBy('own', 'old', 'Running');
      ownedPod.metadata!.ownerReferences!.unshift(ownerReferenceTo('other'));
      second.cluster.server.place('pods', ownedPod);
      expectStep(second, [], "Rule 15: The Pod's controller, `old`, is the second of its owners");
    });

    it('lets client errors propagate', () => {
      for (const [code, reason] of apiErrors) {
        const world = new World(threeReplicas, [oldSet(2)]);
        const error = new ApiError({ code, reason, message: 'not today' });
        world.cluster.fail({ verb: 'update', resource: 'replicasets', error });
        expectSyncToThrow(world, `${code} ${reason}`);
      }
    });

    it('waits again on every rollout', () => {
      const world = new World(threeReplicas, [oldSet(0)]);
      expectStep(
        world,
        created,
        'Rules 13 to 15: The first rollout is the ordinary case, with no Pods to wait for',
      );
      const [v2Set] = world.replicaSets().filter((each) => imageOf(each) === 'v2');
      world.edit((spec) => {
        spec.template.spec!.containers[0]!.image = 'v3';
      });
      expectStep(
        world,
        ['the new one gets size 0'],
        'Rule 13: The template changes again, so the ReplicaSet that was just created is now old',
      );
      const pod = podOwnedBy('slow', v2Set!.metadata.name, 'Running');
      pod.metadata!.ownerReferences![0]!.uid = v2Set!.metadata.uid;
      world.cluster.server.place('pods', pod);
      expectStep(world, [], 'Rule 15: A Pod of v2 is still running');
    });

    it('waits in any namespace, even for a Pod listed after many finished ones', () => {
      const baseCase = { namespace: 'dev', name: 'web', olds: 2, ended: 12 };
      expectRecreateCases([
        { ...baseCase, last: { phase: 'Running', of: 1 } },
        { ...baseCase, last: { phase: 'Running', of: 2 } },
      ]);
    });

    it('handles random namespaces, names and numbers of Pods', async () => {
      const property = fc.property(casesOf(anyRecreateCases, 8), (cases) => {
        for (const sequence of cases) expectRecreateCases(sequence);
      });
      await fc.assert(property, { numRuns: 1 });
    });

    it('never runs two versions at once', () => {
      const world = new World({ replicas: 4, recreate: true }, [
        createReplicaSet('first', 4, { image: 'v1', revision: 1, desired: 4, max: 4 }),
      ]);
      const { server } = world.cluster;
      server.place('pods', podOwnedBy('slow', 'first', 'Running'));
      world.runRollout();
      expectSizes(world, { v1: 0 }, 'Rule 15: A Pod of v1 is still running');
      server.delete('pods', 'default', 'slow', { gracePeriodSeconds: 0 });
      world.runRollout();
      expectSizes(world, { v1: 0, v2: 4 }, 'Rule 15: The last Pod of v1 is gone');
    });
  });
}
