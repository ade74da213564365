import { formatTime, type ReplicaSetStatus, replicaSetStatus as statusOf } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { createReplicaSet, hoursAgo, ownedPod, secondsAgo, startMs } from '../objects.ts';

describe('statusOf', () => {
  const counts = (status: ReplicaSetStatus) => {
    const { replicas, fullyLabeledReplicas, readyReplicas, availableReplicas } = status;
    return [replicas, fullyLabeledReplicas ?? 0, readyReplicas ?? 0, availableReplicas ?? 0];
  };
  const conditions = (status: ReplicaSetStatus) => status.conditions ?? [];

  it('reports zero counts when there are no Pods', () => {
    expect(counts(statusOf(createReplicaSet(2), [], startMs))).toEqual([0, 0, 0, 0]);
  });

  it('counts total, fully labeled and ready Pods', () => {
    const template = { metadata: { labels: { app: 'web', tier: 'front' } } };
    const pods = [
      ownedPod('a', { ready: hoursAgo(1), labels: { app: 'web', tier: 'front', more: 'x' } }),
      ownedPod('b', { ready: true }),
      ownedPod('c', { labels: { app: 'web', tier: 'back' } }),
      ownedPod('d', { phase: 'Pending', labels: { app: 'web', tier: 'front' } }),
    ];
    expect(counts(statusOf(createReplicaSet(4, { spec: { template } }), pods, startMs))).toEqual([
      4, 2, 2, 2,
    ]);
    const unlabeled = createReplicaSet(1, { spec: { template: {} } });
    expect(
      counts(statusOf(unlabeled, [ownedPod('a')], startMs)),
      'A template without labels',
    ).toEqual([1, 1, 0, 0]);
  });

  it('counts a Pod as available once it has been ready for longer than minReadySeconds', () => {
    const pods = [9, 11, 3600].map((seconds) => ownedPod('a', { ready: secondsAgo(seconds) }));
    const slow = createReplicaSet(3, { spec: { minReadySeconds: 10 } });
    expect(counts(statusOf(slow, pods, startMs))).toEqual([3, 3, 3, 2]);
    expect(
      counts(statusOf(slow, [ownedPod('a', { ready: true })], startMs)),
      'Ready without a time',
    ).toEqual([1, 1, 1, 0]);
    expect(counts(statusOf(slow, [ownedPod('a')], startMs)), 'Not ready at all').toEqual([
      1, 1, 0, 0,
    ]);
  });

  it('counts every ready Pod as available without minReadySeconds', () => {
    const pods = [ownedPod('a', { ready: true }), ownedPod('b', { ready: secondsAgo(0) })];
    expect(counts(statusOf(createReplicaSet(2), pods, startMs))).toEqual([2, 2, 2, 2]);
    expect(
      counts(statusOf(createReplicaSet(2, { spec: { minReadySeconds: 0 } }), pods, startMs)),
    ).toEqual([2, 2, 2, 2]);
  });

  it('sets observedGeneration to the current generation', () => {
    const status = { replicas: 0, observedGeneration: 3 };
    const changed = createReplicaSet(2, { metadata: { generation: 4 }, status });
    expect(statusOf(changed, [], startMs).observedGeneration).toBe(4);
  });

  it('turns a failure into a condition with the reason FailedCreate or FailedDelete', () => {
    const failure = (reason: string) => ({
      type: 'ReplicaFailure',
      status: 'True',
      reason,
      message: 'quota',
      lastTransitionTime: formatTime(startMs),
    });
    expect(conditions(statusOf(createReplicaSet(2), [ownedPod('a')], startMs, 'quota'))).toEqual([
      failure('FailedCreate'),
    ]);
    const tooMany = [ownedPod('a'), ownedPod('b')];
    expect(conditions(statusOf(createReplicaSet(1), tooMany, startMs, 'quota'))).toEqual([
      failure('FailedDelete'),
    ]);
    expect(
      conditions(statusOf(createReplicaSet(undefined), tooMany, startMs, 'quota')),
      '1 replica',
    ).toEqual([failure('FailedDelete')]);
    expect(
      conditions(statusOf(createReplicaSet(undefined), [], startMs, 'quota')),
      '1 replica',
    ).toEqual([failure('FailedCreate')]);
  });

  it('handles a ReplicaSet and Pods with no fields', () => {
    const status = statusOf({}, [{}, {}], startMs, 'quota');
    expect(counts(status)).toEqual([2, 2, 0, 0]);
    expect(status.observedGeneration ?? 0).toBe(0);
    const withoutTemplate = { spec: { selector: {} } };
    expect(counts(statusOf(withoutTemplate, [{}], startMs)), 'Without a template').toEqual([
      1, 1, 0, 0,
    ]);
    expect(conditions(status)).toMatchObject([{ reason: 'FailedDelete' }]);
  });

  it('reports FailedDelete when the Pod count equals replicas', () => {
    expect(conditions(statusOf(createReplicaSet(1), [ownedPod('a')], startMs, 'no'))).toMatchObject(
      [{ reason: 'FailedDelete' }],
    );
  });

  it('treats an empty message as a failure', () => {
    expect(conditions(statusOf(createReplicaSet(2), [], startMs, ''))).toMatchObject([
      { message: '' },
    ]);
  });

  it('leaves an existing ReplicaFailure condition unchanged', () => {
    const before = [
      { type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message: 'first' },
    ];
    const failing = createReplicaSet(2, { status: { replicas: 0, conditions: before } });
    expect(conditions(statusOf(failing, [], startMs, 'second'))).toEqual(before);
  });

  it('removes ReplicaFailure when there is no failure, and keeps other conditions', () => {
    const other = { type: 'Else', status: 'True' };
    const before = [other, { type: 'ReplicaFailure', status: 'True' }];
    const failing = createReplicaSet(2, { status: { replicas: 0, conditions: before } });
    expect(conditions(statusOf(failing, [], startMs))).toEqual([other]);
    const healthy = createReplicaSet(2, { status: { replicas: 0, conditions: [other] } });
    expect(conditions(statusOf(healthy, [], startMs, 'no'))).toMatchObject([
      other,
      { type: 'ReplicaFailure' },
    ]);
  });
});
