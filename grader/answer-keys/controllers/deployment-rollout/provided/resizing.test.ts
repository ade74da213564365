import type { ReplicaSet } from 'course/kit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyMoment, describeMoment, setsOf } from '../arbitraries/moments.ts';
import {
  applySizes,
  createDeployment,
  createReplicaSet,
  type DeploymentOptions,
} from '../objects.ts';
import { resizedSizes } from '../reference.ts';
import { keepShares } from './shares-model.ts';

describe('Resizing', () => {
  const sizes = (wish: DeploymentOptions, own: ReplicaSet | undefined, ...olds: ReplicaSet[]) =>
    applySizes(resizedSizes(createDeployment(wish), own, olds), own ? [own, ...olds] : olds);
  const five = { desired: 5, max: 5 };

  it('the only ReplicaSet with Pods takes it all, up and down, new or old', () => {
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

  it('where nobody has Pods, the new one takes it all, or else the newest', () => {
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

  it('a rollout that is over ends the old ones', () => {
    const own = createReplicaSet('new', 5, five);
    expect(sizes({ replicas: 5 }, own, createReplicaSet('a', 2), createReplicaSet('b', 1))).toEqual(
      {
        new: 5,
        a: 0,
        b: 0,
      },
    );
    expect(sizes({ replicas: 5, recreate: true }, own, createReplicaSet('a', 2))).toEqual({
      new: 5,
      a: 0,
    });
  });

  it('it is not over while Pods of the new one are missing, or were meant for another size', () => {
    const recreate = { replicas: 5, recreate: true };
    const kept = { new: 5, old: 1 };
    const old = createReplicaSet('old', 1, five);
    const broken = createReplicaSet('new', 5, { ...five, available: 4 });
    expect(sizes(recreate, broken, old), '4 of 5 available').toEqual(kept);
    const other = createReplicaSet('new', 5, { desired: 7 });
    expect(sizes(recreate, other, old), 'meant for 7').toEqual(kept);
    expect(sizes(recreate, createReplicaSet('new', 5), old), 'no annotation').toEqual(kept);
    const small = createReplicaSet('new', 4, { desired: 5, available: 5, running: 5 });
    expect(sizes(recreate, small, old), 'size 4').toEqual({ new: 4, old: 1 });
  });

  it('with Recreate several keep their sizes', () => {
    expect(
      sizes(
        { replicas: 9, recreate: true },
        createReplicaSet('new', 2, five),
        createReplicaSet('old', 3, five),
      ),
    ).toEqual({ new: 2, old: 3 });
  });

  it('in the middle of a rollout each keeps its share', () => {
    const [own, old] = [
      createReplicaSet('new', 2, { at: 9, ...five }),
      createReplicaSet('old', 3, five),
    ];
    expect(sizes({ replicas: 10, surge: 0 }, own, old), 'twice as many').toEqual({
      new: 4,
      old: 6,
    });
    expect(sizes({ replicas: 0 }, own, old), '0 replicas').toEqual({
      new: 0,
      old: 0,
    });
    expect(sizes({ replicas: 0, surge: 2 }, own, old), '0 replicas, no surge').toEqual({
      new: 0,
      old: 0,
    });
  });

  it('the surge is shared as well, that of then and that of now', () => {
    const then = { desired: 10, max: 12 };
    const sets = [
      createReplicaSet('new', 6, { at: 9, ...then }),
      createReplicaSet('old', 6, then),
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

  it('a share is rounded, a half up', () => {
    const four = { desired: 4, max: 4 };
    const sets = [
      createReplicaSet('new', 1, { at: 9, ...four }),
      createReplicaSet('old', 3, four),
    ] as const;
    // 3 · 6 / 4 is 4.5, 1 · 6 / 4 is 1.5: nothing is left for the second but 1.
    expect(sizes({ replicas: 6, surge: 0 }, ...sets)).toEqual({ new: 1, old: 5 });
  });

  it('the largest goes first and takes what is left over', () => {
    const ten = { desired: 10, max: 10 };
    const sets = [
      createReplicaSet('c', 2, { at: 3, ...ten }),
      createReplicaSet('a', 5, { at: 1, ...ten }),
    ];
    const own = createReplicaSet('new', 3, { at: 9, ...ten });
    // a 5 · 14 / 10 is 7, new 3 · 14 / 10 is 4.2, c 2 · 14 / 10 is 2.8; together 14.
    expect(sizes({ replicas: 14, surge: 0 }, own, ...sets)).toEqual({
      a: 7,
      new: 4,
      c: 3,
    });
    // a 5 · 11 / 10 is 5.5, new 3.3, c 2.2: a takes the one there is.
    expect(sizes({ replicas: 11, surge: 0 }, own, ...sets)).toEqual({
      a: 6,
      new: 3,
      c: 2,
    });
    // a 5 · 12 / 10 is 6, new 3.6, c 2.4: 6 + 4 + 2.
    expect(sizes({ replicas: 12, surge: 0 }, own, ...sets)).toEqual({
      a: 6,
      new: 4,
      c: 2,
    });
  });

  it('of equal size the newer one grows first, and the older one shrinks first', () => {
    const three = { desired: 3, max: 3 };
    const olds = [
      createReplicaSet('b', 1, { at: 5, ...three }),
      createReplicaSet('a', 1, { at: 1, ...three }),
    ];
    const own = createReplicaSet('new', 1, { at: 9, ...three });
    expect(sizes({ replicas: 4, surge: 0 }, own, ...olds), '1 more').toEqual({
      new: 2,
      a: 1,
      b: 1,
    });
    expect(sizes({ replicas: 2, surge: 0 }, own, ...olds), '1 less').toEqual({
      new: 1,
      a: 0,
      b: 1,
    });
  });

  it('each share is measured by its own annotation', () => {
    const own = createReplicaSet('new', 2, { at: 9, max: 5 });
    const olds = [
      createReplicaSet('b', 1, { at: 5, max: 3 }),
      createReplicaSet('a', 1, { at: 1, max: 5 }),
    ];
    expect(sizes({ replicas: 5, surge: 0 }, own, ...olds), 'b 1 · 5 / 3').toEqual({
      new: 2,
      b: 2,
      a: 1,
    });
  });

  it('without the annotation, the Deployment’s Pods stand for it; without Pods there is no share', () => {
    const own = createReplicaSet('new', 2, { at: 9 });
    const old = createReplicaSet('old', 3, { max: 0 });
    const wish = createDeployment({ replicas: 10, surge: 0 });
    const known = resizedSizes({ ...wish, status: { replicas: 5 } }, own, [old]);
    expect(applySizes(known, [own, old]), 'status.replicas 5').toEqual({
      new: 4,
      old: 6,
    });
    const unknown = resizedSizes(wish, own, [old]);
    expect(applySizes(unknown, [own, old]), 'all to the largest').toEqual({
      new: 2,
      old: 8,
    });
  });

  it('the sum that is right already changes nothing', () => {
    const own = createReplicaSet('new', 2, { at: 9, max: 9 });
    expect(sizes({ replicas: 5, surge: 0 }, own, createReplicaSet('old', 3, { max: 4 }))).toEqual({
      new: 2,
      old: 3,
    });
  });

  it('a share of the other sign is taken as it is, and leaves more', () => {
    const own = createReplicaSet('new', 4, { at: 9, max: 20 });
    // The sum shall grow by 4, from 6 to 10. new: 4 · 10 / 20 is 2; old: 2 · 10 / 20 is 1; 7 are left for new.
    expect(sizes({ replicas: 10, surge: 0 }, own, createReplicaSet('old', 2, { max: 20 }))).toEqual(
      {
        new: 9,
        old: 1,
      },
    );
  });

  it('nobody falls below 0', () => {
    const own = createReplicaSet('new', 3, { at: 9, max: 1 });
    const olds = [
      createReplicaSet('a', 2, { at: 1, max: 1 }),
      createReplicaSet('b', 2, { at: 2, max: 1 }),
    ];
    // The sum shall shrink by 5, but all shares are of the other sign.
    expect(sizes({ replicas: 2, surge: 0 }, own, ...olds)).toEqual({
      new: 0,
      a: 4,
      b: 4,
    });
  });

  it('whatever the sizes', () => {
    const anyResize = fc.record({
      moment: anyMoment,
      running: fc.integer({ min: 0, max: 20 }),
      maxes: fc.array(fc.option(fc.integer({ min: 0, max: 20 }), { nil: undefined }), {
        minLength: 4,
        maxLength: 4,
      }),
    });
    const property = fc.property(anyResize, ({ moment, running, maxes }) => {
      const groups = [moment.young, ...moment.olds].map((group, i) => {
        const max = maxes[i];
        return max === undefined ? group : { ...group, max };
      });
      const [young, ...olds] = groups;
      const active = groups.filter(({ size }) => size > 0);
      fc.pre(active.length > 1);
      const [own, others] = setsOf({ ...moment, young: young!, olds });
      const deployment = { ...createDeployment(moment.rolling), status: { replicas: running } };
      const sizes = resizedSizes(deployment, own, others);
      const expected = keepShares(moment.rolling, active, running);
      const sets = [own, ...others];
      expect(applySizes(sizes, sets), describeMoment(moment)).toEqual(applySizes(expected, sets));
    });
    fc.assert(property, { seed: 1, numRuns: 300 });
  });

  it('what is missing is no reason to fail', () => {
    expect(resizedSizes({}, {}, [])).toEqual({ '': 1 });
    const two: ReplicaSet[] = ['a', 'b'].map((name) => ({ metadata: { name } }));
    // 1 and 1 surge are allowed, and there are 2.
    expect(applySizes(resizedSizes({}, undefined, two), two)).toEqual({ a: 1, b: 1 });
    const nameless: ReplicaSet = { spec: { replicas: 2, selector: {} } };
    // 2 are allowed: -2 for the larger one, and without any annotation no share; all of it is left over.
    expect(resizedSizes({}, nameless, [createReplicaSet('a', 1)])['']).toBe(1);
  });
});
