import { ApiError } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { attachCalls } from '#suite';
import { anyRolloutPlan, Rollout, runRound } from '../arbitraries/rollout.ts';
import { createReplicaSet, type DeploymentOptions, progressing } from '../objects.ts';
import { imageOf, trackLimitViolations, World } from '../world.ts';
import { expectSizes, expectStep, expectSyncToThrow, writes } from './expect-step.ts';

/** At least 8 Pods must stay available. */
const tenReplicas: DeploymentOptions = { replicas: 10, surge: 3, unavailable: 2 };
const scaleAnnotations = { desired: 10, max: 13 };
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
const firstRevision = (size: number) =>
  createReplicaSet('first', size, { image: 'v1', revision: 1, desired: size, max: size + 1 });

/**
 * Tests the controller's rolling update, from single syncs to complete rollouts. `world.step()`
 * runs one sync and describes its writes. The ReplicaSet named `young` is the new one, and Pods are
 * available unless stated otherwise. Rule numbers refer to the exercise's brief.md.
 */
export function testRollingUpdate(): void {
  describe('Rolling update', () => {
    it('scales up before scaling down, one step per sync', () => {
      const world = new World(tenReplicas, [oldSet(8), newSet(3)]);
      expectStep(
        world,
        ['young gets size 5'],
        'Rule 9: The new ReplicaSet, `young`, has room to grow by 2, and that ends the step',
      );
      expectStep(
        world,
        ['old gets size 5'],
        "Rule 10: The new ReplicaSet, `young`, can't grow. Of the 11 available Pods, 11 - 8 = 3 may go",
      );
    });

    it('can scale down several old ReplicaSets in one step', () => {
      const older = createReplicaSet('older', 2, { ...scaleAnnotations, at: 1 });
      const world = new World(tenReplicas, [oldSet(3), older, newSet(8)]);
      expect(
        world.step().sort(),
        `Rule 10: The new ReplicaSet can't grow, and all the Pods of both old ones may go. ${writes}, sorted`,
      ).toEqual(['old gets size 0', 'older gets size 0']);
    });

    it('scales the new ReplicaSet even if there are no old ones', () => {
      const world = new World(tenReplicas, [newSet(7)]);
      expectStep(
        world,
        ['young gets size 10'],
        'Rule 9: The only ReplicaSet, `young`, has size 7 of the desired 10',
      );
    });

    it('continues a rollout after its progress deadline', () => {
      const status = { conditions: [progressing('False', 'ProgressDeadlineExceeded')] };
      const world = new World(tenReplicas, [oldSet(8), newSet(3)], { status });
      expectStep(
        world,
        ['young gets size 5'],
        "Rule 9: The Deployment's status says ProgressDeadlineExceeded, which doesn't stop a rollout",
      );
    });

    it('writes nothing if all sizes are correct', () => {
      const world = new World(tenReplicas, [oldSet(8), newSet(5, { available: 0 })]);
      expectStep(world, [], "Rules 9 and 10: The new ReplicaSet can't grow, and no old Pod may go");
    });

    it('takes no further step in a sync that changed a size', () => {
      const options = { ...tenReplicas, revisionHistoryLimit: 0 };
      const unused = createReplicaSet('unused', 0, { revision: 0 });
      const shrinking = new World(options, [
        unused,
        oldSet(2, { running: 0, available: 0 }),
        newSet(10),
      ]);
      expectStep(
        shrinking,
        ['old gets size 0'],
        'Rule 11: A size changes, so #roll must return true. Otherwise, sync goes on to delete `unused`',
      );
      const growing = new World(options, [unused, newSet(9, { running: 10, available: 10 })]);
      expectStep(
        growing,
        ['young gets size 10'],
        'Rule 11: A size changes, so #roll must return true. Otherwise, sync goes on to delete `unused`',
      );
    });

    it('lets sync continue to its last step if all sizes are correct', () => {
      const unused = createReplicaSet('unused', 0, { revision: 0 });
      const world = new World({ ...tenReplicas, revisionHistoryLimit: 0 }, [unused, newSet(10)]);
      expectStep(
        world,
        ['unused is deleted'],
        'Rule 11: No size changes, so #roll must return false. Then sync goes on to delete `unused`',
      );
    });

    it('lets a client error propagate, and does nothing more', () => {
      const world = new World(tenReplicas, [oldSet(8), newSet(3)]);
      const error = new ApiError({ code: 500, reason: 'InternalError', message: 'not today' });
      world.cluster.fail({ verb: 'update', resource: 'replicasets', error });
      expectSyncToThrow(world, '500 InternalError');
      expect(world.takeSteps(), `Rule 12. ${writes}`).toEqual([
        'young gets size 5, refused with 500',
      ]);
    });

    it('lets a conflict propagate too, so that the next sync rereads', () => {
      for (const [code, reason] of [
        [409, 'Conflict'],
        [404, 'NotFound'],
      ] as const) {
        const world = new World(tenReplicas, [oldSet(8), newSet(5)]);
        const error = new ApiError({ code, reason, message: 'read again' });
        world.cluster.fail({ verb: 'update', resource: 'replicasets', error });
        expectSyncToThrow(world, `${code} ${reason}`);
      }
    });

    it('scenario: rolls out a new version Pod by Pod, then rolls back', () => {
      const world = new World({ replicas: 2, surge: 1, unavailable: 0 }, [firstRevision(2)]);
      const { violations, checkLimits } = trackLimitViolations(world, 3, 2);
      world.runRollout(undefined, checkLimits);
      expectSizes(
        world,
        { v1: 0, v2: 2 },
        'Rules 9 and 10: The Deployment is updated from v1 to v2',
      );
      world.edit((spec) => {
        spec.template.spec!.containers[0]!.image = 'v1';
      });
      world.runRollout(undefined, checkLimits);
      expectSizes(
        world,
        { v1: 2, v2: 0 },
        'Rules 9 and 10: The Deployment is rolled back from v2 to v1',
      );
      expect(violations, 'Compared: the states with over 3 Pods, or under 2 available').toEqual([]);
    });

    it('scenario: a version that never comes up stalls halfway, and a fixed one takes over', () => {
      const world = new World({ replicas: 4, surge: 1, unavailable: 1 }, [firstRevision(4)]);
      const { violations, checkLimits } = trackLimitViolations(world, 5, 3);
      const isBroken = (set: Parameters<typeof imageOf>[0]) => imageOf(set) === 'v2';
      world.runRollout(isBroken, checkLimits);
      expectSizes(world, { v1: 3, v2: 2 }, 'Rules 9 and 10: The Pods of v2 never become available');
      world.edit((spec) => {
        spec.template.spec!.containers[0]!.image = 'v3';
      });
      world.runRollout(isBroken, checkLimits);
      expectSizes(
        world,
        { v1: 0, v2: 0, v3: 4 },
        'Rules 9 and 10: A working v3 replaces the broken v2',
      );
      expect(violations, 'Compared: the states with over 5 Pods, or under 3 available').toEqual([]);
    });

    it('completes random rollouts without ever exceeding the limits', async () => {
      const property = fc.property(casesOf(anyRolloutPlan, 10), (plans) => {
        const rollouts = plans.map((plan) => new Rollout(plan));
        attachCalls(() => rollouts.map((rollout) => rollout.describeHistory()));
        for (let round = 0; round < 24; round++) runRound(rollouts, round);
        for (const rollout of rollouts)
          expect(rollout.outcome(), 'Rules 4 to 8. Compared: the outcome of the rollout').toBe(
            'complete',
          );
      });
      await fc.assert(property, { numRuns: 1 });
    });
  });
}
