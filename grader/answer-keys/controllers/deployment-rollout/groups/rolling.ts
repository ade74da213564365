import { ApiError } from 'course/kit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { attachCalls } from '#suite';
import { anyRun, Rollout, takeTurn } from '../arbitraries/rollout.ts';
import { createReplicaSet, type DeploymentOptions, progressing } from '../objects.ts';
import { imageOf, nameOutcome, World, watchLimits } from '../world.ts';

/** At least 8 must be available. */
const ten: DeploymentOptions = { replicas: 10, surge: 3, unavailable: 2 };
const annotated = { desired: 10, max: 13 };
const old = (size: number, more = {}) =>
  createReplicaSet('old', size, { ...annotated, revision: 1, ...more });
const young = (size: number, more = {}) =>
  createReplicaSet('young', size, { ...annotated, image: 'v2', revision: 2, at: 9, ...more });
const first = (size: number) =>
  createReplicaSet('first', size, { image: 'v1', revision: 1, desired: size, max: size + 1 });

/** Rolling. */
export function testRolling(): void {
  describe('Rolling update', () => {
    it('scales up before scaling down, one step per sync', () => {
      const world = new World(ten, [old(8), young(3)]);
      expect(world.step(), 'Rule 9: the new ReplicaSet comes first').toEqual(['young gets size 5']);
      expect(world.step(), 'Rule 10: then the old one, 8 + 3 available - 8').toEqual([
        'old gets size 5',
      ]);
    });

    it('can scale down several old ReplicaSets in one step', () => {
      const older = createReplicaSet('older', 2, { ...annotated, at: 1 });
      const world = new World(ten, [old(3), older, young(8)]);
      expect(world.step().sort(), 'Rule 10').toEqual(['old gets size 0', 'older gets size 0']);
    });

    it('scales the new ReplicaSet even if there are no old ones', () => {
      const world = new World(ten, [young(7)]);
      expect(world.step(), 'Rule 9').toEqual(['young gets size 10']);
    });

    it('continues a rollout after its progress deadline', () => {
      const status = { conditions: [progressing('False', 'ProgressDeadlineExceeded')] };
      const world = new World(ten, [old(8), young(3)], { status });
      expect(world.step(), 'Rule 9: the status says ProgressDeadlineExceeded').toEqual([
        'young gets size 5',
      ]);
    });

    it('writes nothing if all sizes are correct', () => {
      const world = new World(ten, [old(8), young(5, { available: 0 })]);
      expect(world.step(), 'Rules 9 and 10: the new Pods do not come up').toEqual([]);
    });

    it('takes no further step in a sync that changed a size', () => {
      const wish = { ...ten, revisionHistoryLimit: 0 };
      const unused = createReplicaSet('unused', 0, { revision: 0 });
      const shrinking = new World(wish, [unused, old(2, { running: 0, available: 0 }), young(10)]);
      expect(shrinking.step(), 'Rule 11: return true, or else `unused` is deleted').toEqual([
        'old gets size 0',
      ]);
      const growing = new World(wish, [unused, young(9, { running: 10, available: 10 })]);
      expect(growing.step(), 'Rule 11: return true, or else `unused` is deleted').toEqual([
        'young gets size 10',
      ]);
    });

    it('lets sync continue to its last step if all sizes are correct', () => {
      const unused = createReplicaSet('unused', 0, { revision: 0 });
      const world = new World({ ...ten, revisionHistoryLimit: 0 }, [unused, young(10)]);
      expect(world.step(), 'Rule 11: return false, so that `unused` is deleted').toEqual([
        'unused is deleted',
      ]);
    });

    it('lets a client error propagate, and does nothing more', () => {
      const world = new World(ten, [old(8), young(3)]);
      const error = new ApiError({ code: 500, reason: 'InternalError', message: 'not today' });
      world.cluster.fail({ verb: 'update', resource: 'replicasets', error });
      expect(
        nameOutcome(() => world.sync()),
        'Rule 12',
      ).toBe('500 InternalError');
      expect(world.takeSteps(), 'Rule 12').toEqual(['young gets size 5, refused with 500']);
    });

    it('lets a conflict propagate too, so that the next sync rereads', () => {
      for (const [code, reason] of [
        [409, 'Conflict'],
        [404, 'NotFound'],
      ] as const) {
        const world = new World(ten, [old(8), young(5)]);
        const error = new ApiError({ code, reason, message: 'read again' });
        world.cluster.fail({ verb: 'update', resource: 'replicasets', error });
        const outcome = nameOutcome(() => world.sync());
        expect(outcome, 'Rule 12').toBe(`${code} ${reason}`);
      }
    });

    it('scenario: rolls out a new version Pod by Pod, then rolls back', () => {
      const world = new World({ replicas: 2, surge: 1, unavailable: 0 }, [first(2)]);
      const { broken, watch } = watchLimits(world, 3, 2);
      world.roll(undefined, watch);
      expect(world.sizes(), 'v2 is rolled out').toEqual({ v1: 0, v2: 2 });
      world.edit((spec) => {
        spec.template.spec!.containers[0]!.image = 'v1';
      });
      world.roll(undefined, watch);
      expect(world.sizes(), 'v1 is back').toEqual({ v1: 2, v2: 0 });
      expect(broken, 'steps with more than 3 Pods, or fewer than 2 available').toEqual([]);
    });

    it('scenario: a version that never comes up stalls halfway, and a fixed one takes over', () => {
      const world = new World({ replicas: 4, surge: 1, unavailable: 1 }, [first(4)]);
      const { broken, watch } = watchLimits(world, 5, 3);
      const isBroken = (each: Parameters<typeof imageOf>[0]) => imageOf(each) === 'v2';
      world.roll(isBroken, watch);
      expect(world.sizes(), 'v2 does not come up').toEqual({ v1: 3, v2: 2 });
      world.edit((spec) => {
        spec.template.spec!.containers[0]!.image = 'v3';
      });
      world.roll(isBroken, watch);
      expect(world.sizes(), 'v3 works').toEqual({ v1: 0, v2: 0, v3: 4 });
      expect(broken, 'steps with more than 5 Pods, or fewer than 3 available').toEqual([]);
    });

    it('completes random rollouts without ever exceeding the limits', () => {
      const property = fc.property(casesOf(anyRun, 10), (runs) => {
        const rollouts = runs.map((run) => new Rollout(run));
        attachCalls(() => rollouts.map((rollout) => rollout.story()));
        for (let turn = 0; turn < 24; turn++) takeTurn(rollouts, turn);
        for (const rollout of rollouts)
          expect(rollout.end(), 'Rules 4 to 8: how it ends').toBe('complete');
      });
      fc.assert(property, { numRuns: 1 });
    });
  });
}
