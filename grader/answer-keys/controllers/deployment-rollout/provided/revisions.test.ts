import type { ReplicaSet } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  createDeployment,
  createReplicaSet,
  createTemplate,
  type DeploymentOptions,
} from '../objects.ts';
import { findNewReplicaSet, nextRevision, setsToDelete } from '../reference.ts';

describe('Which is the new one', () => {
  const found = (sets: ReplicaSet[], wish: DeploymentOptions = {}) =>
    findNewReplicaSet(createDeployment({ template: createTemplate('v2'), ...wish }), sets)?.metadata
      ?.name;
  const v2 = { image: 'v2' };

  it('the one with the Deployment’s template, whatever the hash in its labels', () => {
    const other = createReplicaSet('other', 1, v2);
    other.spec!.template!.metadata!.labels!['pod-template-hash'] = 'written-by-an-older-version';
    expect(found([createReplicaSet('a', 1), other, createReplicaSet('b', 1)])).toBe('other');
    const bare = createReplicaSet('bare', 1, v2);
    delete bare.spec!.template!.metadata!.labels!['pod-template-hash'];
    expect(found([bare]), 'no such label').toBe('bare');
    const labelled = createTemplate('v2', { 'pod-template-hash': 'x' });
    expect(found([other], { template: labelled }), 'the Deployment has one').toBe('other');
  });

  it('none has it: there is no new one yet', () => {
    expect(found([createReplicaSet('a', 1), createReplicaSet('b', 1)])).toBeUndefined();
    expect(found([])).toBeUndefined();
  });

  it('any other difference counts, a label too', () => {
    const wish = { template: createTemplate('v2', { tier: 'x' }) };
    expect(found([createReplicaSet('a', 1, v2)], wish)).toBeUndefined();
    const empty = { template: { ...createTemplate('v2'), spec: { containers: [] } } };
    expect(found([createReplicaSet('a', 1, v2)], empty)).toBeUndefined();
  });

  it('what means the same is the same', () => {
    const { metadata, spec } = createTemplate('v2');
    const wish = { metadata: { ...metadata, annotations: {} }, spec: { ...spec!, volumes: [] } };
    expect(found([createReplicaSet('a', 1, v2)], { template: wish }), 'deepEqual').toBe('a');
  });

  it('of several the oldest', () => {
    const sets = [
      createReplicaSet('b', 1, { at: 3, ...v2 }),
      createReplicaSet('a', 0, { at: 2, ...v2 }),
      createReplicaSet('c', 1),
    ];
    expect(found(sets)).toBe('a');
    const timeless = { ...sets[0]!, metadata: { name: 'z' } };
    for (const both of [
      [timeless, sets[1]!],
      [sets[1]!, timeless],
    ])
      expect(found(both), 'no time is the oldest').toBe('z');
    const named: ReplicaSet = { metadata: { name: 'A' } };
    for (const both of [
      [named, {}],
      [{}, named],
    ])
      expect(findNewReplicaSet(createDeployment(), both), 'no name comes first').toEqual({});
  });

  it('its revision is one more than those of all others', () => {
    const olds = [
      createReplicaSet('a', 0, { revision: 3 }),
      createReplicaSet('b', 0, { revision: 1 }),
    ];
    expect(nextRevision(undefined, olds)).toBe(4);
    expect(nextRevision(createReplicaSet('new', 0, { revision: 2 }), olds), 'after an undo').toBe(
      4,
    );
    expect(nextRevision(undefined, []), 'the first').toBe(1);
  });

  it('revisions are numbers: 10 is more than 9', () => {
    const olds = [
      createReplicaSet('a', 0, { revision: 9 }),
      createReplicaSet('b', 0, { revision: 10 }),
    ];
    expect(nextRevision(undefined, olds)).toBe(11);
    expect(nextRevision(createReplicaSet('new', 0, { revision: 9 }), olds)).toBe(11);
  });

  it('a higher one that it has already is kept', () => {
    expect(
      nextRevision(createReplicaSet('new', 0, { revision: 7 }), [
        createReplicaSet('a', 0, { revision: 3 }),
      ]),
    ).toBe(7);
    expect(
      nextRevision(createReplicaSet('new', 0, { revision: 4 }), [
        createReplicaSet('a', 0, { revision: 3 }),
      ]),
    ).toBe(4);
  });

  it('no number is 0', () => {
    const olds = [createReplicaSet('a', 0), createReplicaSet('b', 0, { revision: 'x' })];
    expect(nextRevision(createReplicaSet('new', 0, { revision: 'y' }), olds)).toBe(1);
  });

  it('no template is a template too', () => {
    const bare: ReplicaSet = { spec: { selector: {} } };
    expect(findNewReplicaSet({}, [createReplicaSet('a', 1, v2), bare])).toEqual(bare);
    expect(findNewReplicaSet(createDeployment(), [{}])).toEqual({});
    const labels = { 'pod-template-hash': 'x' };
    const hashed: ReplicaSet = { spec: { selector: {}, template: { metadata: { labels } } } };
    expect(findNewReplicaSet({}, [hashed]), 'only the hash').toEqual(hashed);
    expect(found([{}])).toBeUndefined();
    expect(nextRevision({}, [{}])).toBe(1);
  });
});

describe('History', () => {
  const gone = (limit: number | undefined, ...olds: ReplicaSet[]) => {
    const wish = limit === undefined ? {} : { revisionHistoryLimit: limit };
    return [...setsToDelete(createDeployment(wish), olds)].sort();
  };
  const old = (revision: number, wish: { size?: number; running?: number; at?: number } = {}) =>
    createReplicaSet(`r${revision}`, wish.size ?? 0, { running: 0, ...wish, revision });

  it('the lowest revisions beyond the limit, not the oldest ReplicaSets', () => {
    const olds = [old(4, { at: 1 }), old(1, { at: 9 }), old(10, { at: 2 }), old(3, { at: 3 })];
    expect(gone(2, ...olds)).toEqual(['r1', 'r3']);
    expect(gone(0, ...olds)).toEqual(['r1', 'r10', 'r3', 'r4']);
    expect(gone(4, ...olds)).toEqual([]);
    expect(gone(9, ...olds)).toEqual([]);
  });

  it('without a limit it is 10', () => {
    const olds = Array.from({ length: 12 }, (_, i) => old(i + 1));
    expect(gone(undefined, ...olds)).toEqual(['r1', 'r2']);
  });

  it('of equal revision the older one goes', () => {
    const [a, b] = [createReplicaSet('a', 0, { at: 5 }), createReplicaSet('b', 0, { at: 2 })];
    expect(gone(1, a, b)).toEqual(['b']);
  });

  it('who has Pods, or is to have some, stays, and nobody goes instead', () => {
    expect(gone(1, old(1, { size: 1 }), old(2), old(3)), 'size 1').toEqual(['r2']);
    expect(gone(2, old(1, { size: 1 }), old(2), old(3)), 'size 1').toEqual([]);
    expect(gone(0, old(1, { running: 1 }), old(2)), '1 runs').toEqual(['r2']);
  });

  it('one that has to stay counts among those that the limit keeps', () => {
    expect(gone(1, old(3, { size: 1 }), old(2), old(1))).toEqual(['r1', 'r2']);
  });

  it('who has not yet been seen by its controller stays', () => {
    const [late, seen] = [old(1), old(2)];
    const status = (observedGeneration: number) => ({ replicas: 0, observedGeneration });
    const at = (each: ReplicaSet, generation: number, observed: number): ReplicaSet => ({
      ...each,
      metadata: { ...each.metadata, generation },
      status: status(observed),
    });
    expect(gone(0, at(late, 3, 2), at(seen, 3, 3))).toEqual(['r2']);
    const never: ReplicaSet = { ...late, metadata: { ...late.metadata, generation: 1 } };
    expect(gone(0, { ...never, status: { replicas: 0 } }), 'no status yet').toEqual([]);
  });

  it('who is being deleted does not count', () => {
    const leaving = old(3);
    Object.assign(leaving.metadata!, { deletionTimestamp: '2025-01-01T00:00:00Z' });
    expect(gone(1, leaving, old(1), old(2))).toEqual(['r1']);
    expect(gone(0, leaving)).toEqual([]);
  });

  it('what is missing does not count as empty', () => {
    expect(setsToDelete({}, [{}])).toEqual([]);
    const unnamed: ReplicaSet = { spec: { replicas: 0, selector: {} } };
    expect(
      setsToDelete(createDeployment({ revisionHistoryLimit: 0 }), [{}, unnamed]),
      'size 1',
    ).toEqual(['']);
  });
});
