import type { ReplicaSet } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anySnapshot, describeSnapshot, replicaSetsOf } from '../arbitraries/snapshots.ts';
import {
  applySizes,
  createDeployment,
  createReplicaSet,
  type DeploymentOptions,
} from '../objects.ts';
import { resizedSizes } from '../reference.ts';
import { modelProportionalSizes } from './proportional-scaling-model.ts';

describe('resizedSizes', () => {
  const sizes = (
    options: DeploymentOptions,
    newSet: ReplicaSet | undefined,
    ...olds: ReplicaSet[]
  ) =>
    applySizes(
      resizedSizes(createDeployment(options), newSet, olds),
      newSet ? [newSet, ...olds] : olds,
    );
  const scaledForFive = { desired: 5, max: 5 };

  it('scales the only ReplicaSet that has Pods to the full count, whether it is new or old', () => {
    expect(sizes({ replicas: 12 }, createReplicaSet('new', 10, { desired: 10 }))).toEqual({
      new: 12,
    });
    expect(sizes({ replicas: 3 }, createReplicaSet('new', 0), createReplicaSet('old', 10))).toEqual(
      {
        new: 0,
        old: 3,
      },
    );
    expect(sizes({ replicas: 3, recreate: true }, undefined, createReplicaSet('old', 5))).toEqual({
      old: 3,
    });
  });

  it('scales the new ReplicaSet, or else the newest, if none has Pods', () => {
    const olds = [
      createReplicaSet('b', 0, { at: 1 }),
      createReplicaSet('a', 0, { at: 7 }),
      createReplicaSet('c', 0, { at: 4 }),
    ];
    expect(sizes({ replicas: 6 }, createReplicaSet('new', 0), ...olds)).toEqual({
      new: 6,
      a: 0,
      b: 0,
      c: 0,
    });
    expect(sizes({ replicas: 6 }, undefined, ...olds)).toEqual({ a: 6, b: 0, c: 0 });
    expect(sizes({ replicas: 6 }, undefined), 'no ReplicaSet').toEqual({});
  });

  it('scales the old ReplicaSets to 0 once the rollout is complete', () => {
    const newSet = createReplicaSet('new', 5, scaledForFive);
    expect(
      sizes({ replicas: 5 }, newSet, createReplicaSet('a', 2), createReplicaSet('b', 1)),
    ).toEqual({
      new: 5,
      a: 0,
      b: 0,
    });
    expect(sizes({ replicas: 5, recreate: true }, newSet, createReplicaSet('a', 2))).toEqual({
      new: 5,
      a: 0,
    });
  });

  it('keeps the old ReplicaSets while the new one lacks Pods or was scaled for a different count', () => {
    const recreate = { replicas: 5, recreate: true };
    const unchanged = { new: 5, old: 1 };
    const old = createReplicaSet('old', 1, scaledForFive);
    const broken = createReplicaSet('new', 5, { ...scaledForFive, available: 4 });
    expect(sizes(recreate, broken, old), '4 of 5 available').toEqual(unchanged);
    const other = createReplicaSet('new', 5, { desired: 7 });
    expect(sizes(recreate, other, old), 'last scaled for 7').toEqual(unchanged);
    expect(sizes(recreate, createReplicaSet('new', 5), old), 'no annotation').toEqual(unchanged);
    const small = createReplicaSet('new', 4, { desired: 5, available: 5, running: 5 });
    expect(sizes(recreate, small, old), 'size 4').toEqual({ new: 4, old: 1 });
  });

  it('leaves several active ReplicaSets unchanged with the Recreate strategy', () => {
    expect(
      sizes(
        { replicas: 9, recreate: true },
        createReplicaSet('new', 2, scaledForFive),
        createReplicaSet('old', 3, scaledForFive),
      ),
    ).toEqual({ new: 2, old: 3 });
  });

  it('scales proportionally in the middle of a rollout', () => {
    const [newSet, old] = [
      createReplicaSet('new', 2, { at: 9, ...scaledForFive }),
      createReplicaSet('old', 3, scaledForFive),
    ];
    expect(sizes({ replicas: 10, surge: 0 }, newSet, old), 'twice as many').toEqual({
      new: 4,
      old: 6,
    });
    expect(sizes({ replicas: 0 }, newSet, old), '0 replicas').toEqual({
      new: 0,
      old: 0,
    });
    expect(sizes({ replicas: 0, surge: 2 }, newSet, old), '0 replicas, no surge').toEqual({
      new: 0,
      old: 0,
    });
  });

  it('includes both the previous and the current surge in the proportion', () => {
    const previous = { desired: 10, max: 12 };
    const sets = [
      createReplicaSet('new', 6, { at: 9, ...previous }),
      createReplicaSet('old', 6, previous),
    ] as const;
    expect(sizes({ replicas: 20, surge: 2 }, ...sets), '6 · 22 / 12').toEqual({
      new: 11,
      old: 11,
    });
    expect(sizes({ replicas: 20, surge: '50%' }, ...sets), '6 · 30 / 12').toEqual({
      new: 15,
      old: 15,
    });
  });

  it('rounds a share half up', () => {
    const scaledForFour = { desired: 4, max: 4 };
    const sets = [
      createReplicaSet('new', 1, { at: 9, ...scaledForFour }),
      createReplicaSet('old', 3, scaledForFour),
    ] as const;
    // 3 * 6 / 4 = 4.5 rounds to 5, so the second ReplicaSet gets only 1 instead of 1 * 6 / 4 = 1.5.
    expect(sizes({ replicas: 6, surge: 0 }, ...sets)).toEqual({ new: 1, old: 5 });
  });

  it('scales the largest ReplicaSet first and assigns it the remainder', () => {
    const scaledForTen = { desired: 10, max: 10 };
    const sets = [
      createReplicaSet('c', 2, { at: 3, ...scaledForTen }),
      createReplicaSet('a', 5, { at: 1, ...scaledForTen }),
    ];
    const newSet = createReplicaSet('new', 3, { at: 9, ...scaledForTen });
    // a: 5 * 14 / 10 = 7, new: 3 * 14 / 10 = 4.2, c: 2 * 14 / 10 = 2.8, for a total of 14.
    expect(sizes({ replicas: 14, surge: 0 }, newSet, ...sets)).toEqual({
      a: 7,
      new: 4,
      c: 3,
    });
    // a: 5 * 11 / 10 = 5.5, new: 3.3, c: 2.2, so a gets the one extra Pod.
    expect(sizes({ replicas: 11, surge: 0 }, newSet, ...sets)).toEqual({
      a: 6,
      new: 3,
      c: 2,
    });
    // a: 5 * 12 / 10 = 6, new: 3.6, c: 2.4, which round to 6 + 4 + 2.
    expect(sizes({ replicas: 12, surge: 0 }, newSet, ...sets)).toEqual({
      a: 6,
      new: 4,
      c: 2,
    });
  });

  it('grows the newer and shrinks the older of two equally sized ReplicaSets first', () => {
    const scaledForThree = { desired: 3, max: 3 };
    const olds = [
      createReplicaSet('b', 1, { at: 5, ...scaledForThree }),
      createReplicaSet('a', 1, { at: 1, ...scaledForThree }),
    ];
    const newSet = createReplicaSet('new', 1, { at: 9, ...scaledForThree });
    expect(sizes({ replicas: 4, surge: 0 }, newSet, ...olds), '1 more').toEqual({
      new: 2,
      a: 1,
      b: 1,
    });
    expect(sizes({ replicas: 2, surge: 0 }, newSet, ...olds), '1 less').toEqual({
      new: 1,
      a: 0,
      b: 1,
    });
  });

  it("computes each share from that ReplicaSet's own max-replicas annotation", () => {
    const newSet = createReplicaSet('new', 2, { at: 9, max: 5 });
    const olds = [
      createReplicaSet('b', 1, { at: 5, max: 3 }),
      createReplicaSet('a', 1, { at: 1, max: 5 }),
    ];
    expect(sizes({ replicas: 5, surge: 0 }, newSet, ...olds), 'b 1 · 5 / 3').toEqual({
      new: 2,
      b: 2,
      a: 1,
    });
  });

  it("falls back to the Deployment's status.replicas without the annotation, and to no share without either", () => {
    const newSet = createReplicaSet('new', 2, { at: 9 });
    const old = createReplicaSet('old', 3, { max: 0 });
    const options = createDeployment({ replicas: 10, surge: 0 });
    const withStatus = resizedSizes({ ...options, status: { replicas: 5 } }, newSet, [old]);
    expect(applySizes(withStatus, [newSet, old]), 'status.replicas 5').toEqual({
      new: 4,
      old: 6,
    });
    const withoutStatus = resizedSizes(options, newSet, [old]);
    expect(
      applySizes(withoutStatus, [newSet, old]),
      'the largest gets all of the increase',
    ).toEqual({
      new: 2,
      old: 8,
    });
  });

  it('changes nothing if the total is already correct', () => {
    const newSet = createReplicaSet('new', 2, { at: 9, max: 9 });
    expect(
      sizes({ replicas: 5, surge: 0 }, newSet, createReplicaSet('old', 3, { max: 4 })),
    ).toEqual({
      new: 2,
      old: 3,
    });
  });

  it('applies a negative share while scaling up, which increases the remainder', () => {
    const newSet = createReplicaSet('new', 4, { at: 9, max: 20 });
    // The total grows from 6 to 10. new: 4 * 10 / 20 = 2, old: 2 * 10 / 20 = 1, and the remaining 7
    // go to new.
    expect(
      sizes({ replicas: 10, surge: 0 }, newSet, createReplicaSet('old', 2, { max: 20 })),
    ).toEqual({
      new: 9,
      old: 1,
    });
  });

  it('never scales a ReplicaSet below 0', () => {
    const newSet = createReplicaSet('new', 3, { at: 9, max: 1 });
    const olds = [
      createReplicaSet('a', 2, { at: 1, max: 1 }),
      createReplicaSet('b', 2, { at: 2, max: 1 }),
    ];
    // The total should shrink by 5, but every share is an increase.
    expect(sizes({ replicas: 2, surge: 0 }, newSet, ...olds)).toEqual({
      new: 0,
      a: 4,
      b: 4,
    });
  });

  it('matches the model for random sizes', async () => {
    const anyResize = fc.record({
      snapshot: anySnapshot,
      running: fc.integer({ min: 0, max: 20 }),
      maxes: fc.array(fc.option(fc.integer({ min: 0, max: 20 }), { nil: undefined }), {
        minLength: 4,
        maxLength: 4,
      }),
    });
    const property = fc.property(anyResize, ({ snapshot, running, maxes }) => {
      const modelSets = [snapshot.young, ...snapshot.olds].map((set, i) => {
        const max = maxes[i];
        return max === undefined ? set : { ...set, max };
      });
      const [young, ...olds] = modelSets;
      const active = modelSets.filter(({ size }) => size > 0);
      fc.pre(active.length > 1);
      const [newSet, others] = replicaSetsOf({ ...snapshot, young: young!, olds });
      const deployment = { ...createDeployment(snapshot.rolling), status: { replicas: running } };
      const sizes = resizedSizes(deployment, newSet, others);
      const expected = modelProportionalSizes(snapshot.rolling, active, running);
      const sets = [newSet, ...others];
      expect(applySizes(sizes, sets), describeSnapshot(snapshot)).toEqual(
        applySizes(expected, sets),
      );
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });

  it('tolerates missing fields', () => {
    expect(resizedSizes({}, {}, [])).toEqual({ '': 1 });
    const twoSets: ReplicaSet[] = ['a', 'b'].map((name) => ({ metadata: { name } }));
    // The defaults allow 1 replica plus a surge of 1, and there are already 2 Pods.
    expect(applySizes(resizedSizes({}, undefined, twoSets), twoSets)).toEqual({ a: 1, b: 1 });
    const nameless: ReplicaSet = { spec: { replicas: 2, selector: {} } };
    // Only 2 of the 3 Pods are allowed. Without annotations there are no shares, so the larger
    // ReplicaSet absorbs the whole difference.
    expect(resizedSizes({}, nameless, [createReplicaSet('a', 1)])['']).toBe(1);
  });
});
