import type { ReplicaSet } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  createDeployment,
  createReplicaSet,
  createTemplate,
  type DeploymentOptions,
} from '../objects.ts';
import { findNewReplicaSet, nextRevision, setsToDelete } from '../reference.ts';

describe('the new ReplicaSet and its revision', () => {
  const findName = (sets: ReplicaSet[], options: DeploymentOptions = {}) =>
    findNewReplicaSet(createDeployment({ template: createTemplate('v2'), ...options }), sets)
      ?.metadata?.name;
  const v2 = { image: 'v2' };

  it("finds the ReplicaSet with the Deployment's template, ignoring the hash label", () => {
    const other = createReplicaSet('other', 1, v2);
    other.spec!.template!.metadata!.labels!['pod-template-hash'] = 'written-by-an-older-version';
    expect(findName([createReplicaSet('a', 1), other, createReplicaSet('b', 1)])).toBe('other');
    const minimal = createReplicaSet('bare', 1, v2);
    delete minimal.spec!.template!.metadata!.labels!['pod-template-hash'];
    expect(findName([minimal]), 'no such label').toBe('bare');
    const labeled = createTemplate('v2', { 'pod-template-hash': 'x' });
    expect(findName([other], { template: labeled }), 'the Deployment has one').toBe('other');
  });

  it('returns undefined if no ReplicaSet has the template', () => {
    expect(findName([createReplicaSet('a', 1), createReplicaSet('b', 1)])).toBeUndefined();
    expect(findName([])).toBeUndefined();
  });

  it('treats any other difference, even a label, as a different template', () => {
    const options = { template: createTemplate('v2', { tier: 'x' }) };
    expect(findName([createReplicaSet('a', 1, v2)], options)).toBeUndefined();
    const empty = { template: { ...createTemplate('v2'), spec: { containers: [] } } };
    expect(findName([createReplicaSet('a', 1, v2)], empty)).toBeUndefined();
  });

  it('treats empty and missing fields as equal', () => {
    const { metadata, spec } = createTemplate('v2');
    const options = { metadata: { ...metadata, annotations: {} }, spec: { ...spec!, volumes: [] } };
    expect(findName([createReplicaSet('a', 1, v2)], { template: options }), 'deepEqual').toBe('a');
  });

  it('picks the oldest of several matching ReplicaSets', () => {
    const sets = [
      createReplicaSet('b', 1, { at: 3, ...v2 }),
      createReplicaSet('a', 0, { at: 2, ...v2 }),
      createReplicaSet('c', 1),
    ];
    expect(findName(sets)).toBe('a');
    const withoutTimestamp = { ...sets[0]!, metadata: { name: 'z' } };
    for (const pair of [
      [withoutTimestamp, sets[1]!],
      [sets[1]!, withoutTimestamp],
    ])
      expect(findName(pair), 'a missing timestamp counts as oldest').toBe('z');
    const named: ReplicaSet = { metadata: { name: 'A' } };
    for (const pair of [
      [named, {}],
      [{}, named],
    ])
      expect(findNewReplicaSet(createDeployment(), pair), 'a missing name sorts first').toEqual({});
  });

  it('assigns a revision one higher than any other', () => {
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

  it('compares revisions as numbers, so 10 is higher than 9', () => {
    const olds = [
      createReplicaSet('a', 0, { revision: 9 }),
      createReplicaSet('b', 0, { revision: 10 }),
    ];
    expect(nextRevision(undefined, olds)).toBe(11);
    expect(nextRevision(createReplicaSet('new', 0, { revision: 9 }), olds)).toBe(11);
  });

  it("keeps the new ReplicaSet's revision if it is already the highest", () => {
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

  it('treats a missing or non-numeric revision as 0', () => {
    const olds = [createReplicaSet('a', 0), createReplicaSet('b', 0, { revision: 'x' })];
    expect(nextRevision(createReplicaSet('new', 0, { revision: 'y' }), olds)).toBe(1);
  });

  it('matches a missing template with an empty one', () => {
    const minimal: ReplicaSet = { spec: { selector: {} } };
    expect(findNewReplicaSet({}, [createReplicaSet('a', 1, v2), minimal])).toEqual(minimal);
    expect(findNewReplicaSet(createDeployment(), [{}])).toEqual({});
    const labels = { 'pod-template-hash': 'x' };
    const hashed: ReplicaSet = { spec: { selector: {}, template: { metadata: { labels } } } };
    expect(findNewReplicaSet({}, [hashed]), 'only the hash').toEqual(hashed);
    expect(findName([{}])).toBeUndefined();
    expect(nextRevision({}, [{}])).toBe(1);
  });
});

describe('pruning the revision history', () => {
  const deletedNames = (limit: number | undefined, ...olds: ReplicaSet[]) => {
    const options = limit === undefined ? {} : { revisionHistoryLimit: limit };
    return [...setsToDelete(createDeployment(options), olds)].sort();
  };
  const old = (revision: number, options: { size?: number; running?: number; at?: number } = {}) =>
    createReplicaSet(`r${revision}`, options.size ?? 0, { running: 0, ...options, revision });

  it('deletes the lowest revisions beyond the limit, regardless of age', () => {
    const olds = [old(4, { at: 1 }), old(1, { at: 9 }), old(10, { at: 2 }), old(3, { at: 3 })];
    expect(deletedNames(2, ...olds)).toEqual(['r1', 'r3']);
    expect(deletedNames(0, ...olds)).toEqual(['r1', 'r10', 'r3', 'r4']);
    expect(deletedNames(4, ...olds)).toEqual([]);
    expect(deletedNames(9, ...olds)).toEqual([]);
  });

  it('defaults the limit to 10', () => {
    const olds = Array.from({ length: 12 }, (_, i) => old(i + 1));
    expect(deletedNames(undefined, ...olds)).toEqual(['r1', 'r2']);
  });

  it('deletes the older of two ReplicaSets with the same revision', () => {
    const [a, b] = [createReplicaSet('a', 0, { at: 5 }), createReplicaSet('b', 0, { at: 2 })];
    expect(deletedNames(1, a, b)).toEqual(['b']);
  });

  it('keeps a ReplicaSet that has or wants Pods, and deletes no other in its place', () => {
    expect(deletedNames(1, old(1, { size: 1 }), old(2), old(3)), 'size 1').toEqual(['r2']);
    expect(deletedNames(2, old(1, { size: 1 }), old(2), old(3)), 'size 1').toEqual([]);
    expect(deletedNames(0, old(1, { running: 1 }), old(2)), '1 Pod is running').toEqual(['r2']);
  });

  it('counts a ReplicaSet that has Pods toward the limit', () => {
    expect(deletedNames(1, old(3, { size: 1 }), old(2), old(1))).toEqual(['r1', 'r2']);
  });

  it('keeps a ReplicaSet whose latest generation has not been observed yet', () => {
    const [unobserved, observedSet] = [old(1), old(2)];
    const status = (observedGeneration: number) => ({ replicas: 0, observedGeneration });
    const withGenerations = (
      set: ReplicaSet,
      generation: number,
      observed: number,
    ): ReplicaSet => ({
      ...set,
      metadata: { ...set.metadata, generation },
      status: status(observed),
    });
    expect(
      deletedNames(0, withGenerations(unobserved, 3, 2), withGenerations(observedSet, 3, 3)),
    ).toEqual(['r2']);
    const neverObserved: ReplicaSet = {
      ...unobserved,
      metadata: { ...unobserved.metadata, generation: 1 },
    };
    expect(deletedNames(0, { ...neverObserved, status: { replicas: 0 } }), 'no status yet').toEqual(
      [],
    );
  });

  it('ignores ReplicaSets that are being deleted', () => {
    const terminating = old(3);
    Object.assign(terminating.metadata!, { deletionTimestamp: '2025-01-01T00:00:00Z' });
    expect(deletedNames(1, terminating, old(1), old(2))).toEqual(['r1']);
    expect(deletedNames(0, terminating)).toEqual([]);
  });

  it("doesn't treat a missing size as 0", () => {
    expect(setsToDelete({}, [{}])).toEqual([]);
    const unnamed: ReplicaSet = { spec: { replicas: 0, selector: {} } };
    expect(
      setsToDelete(createDeployment({ revisionHistoryLimit: 0 }), [{}, unnamed]),
      'size 1',
    ).toEqual(['']);
  });
});
