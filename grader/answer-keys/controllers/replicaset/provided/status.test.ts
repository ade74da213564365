import { formatTime, type ReplicaSetStatus, replicaSetStatus as statusOf } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { hoursAgo, own, secondsAgo, start, web } from '../objects.ts';

describe('statusOf', () => {
  const counts = (status: ReplicaSetStatus) => {
    const { replicas, fullyLabeledReplicas, readyReplicas, availableReplicas } = status;
    return [replicas, fullyLabeledReplicas ?? 0, readyReplicas ?? 0, availableReplicas ?? 0];
  };
  const conditions = (status: ReplicaSetStatus) => status.conditions ?? [];

  it('reports zero counts when there are no Pods', () => {
    expect(counts(statusOf(web(2), [], start))).toEqual([0, 0, 0, 0]);
  });

  it('counts total, fully labeled and ready Pods', () => {
    const template = { metadata: { labels: { app: 'web', tier: 'front' } } };
    const pods = [
      own('a', { ready: hoursAgo(1), labels: { app: 'web', tier: 'front', more: 'x' } }),
      own('b', { ready: true }),
      own('c', { labels: { app: 'web', tier: 'back' } }),
      own('d', { phase: 'Pending', labels: { app: 'web', tier: 'front' } }),
    ];
    expect(counts(statusOf(web(4, { spec: { template } }), pods, start))).toEqual([4, 2, 2, 2]);
    const unlabeled = web(1, { spec: { template: {} } });
    expect(counts(statusOf(unlabeled, [own('a')], start)), 'A template without labels').toEqual([
      1, 1, 0, 0,
    ]);
  });

  it('counts a Pod as available once it has been ready for longer than minReadySeconds', () => {
    const pods = [9, 11, 3600].map((seconds) => own('a', { ready: secondsAgo(seconds) }));
    const slow = web(3, { spec: { minReadySeconds: 10 } });
    expect(counts(statusOf(slow, pods, start))).toEqual([3, 3, 3, 2]);
    expect(
      counts(statusOf(slow, [own('a', { ready: true })], start)),
      'Ready without a time',
    ).toEqual([1, 1, 1, 0]);
    expect(counts(statusOf(slow, [own('a')], start)), 'Not ready at all').toEqual([1, 1, 0, 0]);
  });

  it('counts every ready Pod as available without minReadySeconds', () => {
    const pods = [own('a', { ready: true }), own('b', { ready: secondsAgo(0) })];
    expect(counts(statusOf(web(2), pods, start))).toEqual([2, 2, 2, 2]);
    expect(counts(statusOf(web(2, { spec: { minReadySeconds: 0 } }), pods, start))).toEqual([
      2, 2, 2, 2,
    ]);
  });

  it('sets observedGeneration to the current generation', () => {
    const status = { replicas: 0, observedGeneration: 3 };
    const changed = web(2, { metadata: { generation: 4 }, status });
    expect(statusOf(changed, [], start).observedGeneration).toBe(4);
  });

  it('turns a failure into a condition with the reason FailedCreate or FailedDelete', () => {
    const failure = (reason: string) => ({
      type: 'ReplicaFailure',
      status: 'True',
      reason,
      message: 'quota',
      lastTransitionTime: formatTime(start),
    });
    expect(conditions(statusOf(web(2), [own('a')], start, 'quota'))).toEqual([
      failure('FailedCreate'),
    ]);
    const tooMany = [own('a'), own('b')];
    expect(conditions(statusOf(web(1), tooMany, start, 'quota'))).toEqual([
      failure('FailedDelete'),
    ]);
    expect(conditions(statusOf(web(undefined), tooMany, start, 'quota')), '1 replica').toEqual([
      failure('FailedDelete'),
    ]);
    expect(conditions(statusOf(web(undefined), [], start, 'quota')), '1 replica').toEqual([
      failure('FailedCreate'),
    ]);
  });

  it('handles a ReplicaSet and Pods with no fields', () => {
    const status = statusOf({}, [{}, {}], start, 'quota');
    expect(counts(status)).toEqual([2, 2, 0, 0]);
    expect(status.observedGeneration ?? 0).toBe(0);
    const withoutTemplate = { spec: { selector: {} } };
    expect(counts(statusOf(withoutTemplate, [{}], start)), 'Without a template').toEqual([
      1, 1, 0, 0,
    ]);
    expect(conditions(status)).toMatchObject([{ reason: 'FailedDelete' }]);
  });

  it('reports FailedDelete when the Pod count equals replicas', () => {
    expect(conditions(statusOf(web(1), [own('a')], start, 'no'))).toMatchObject([
      { reason: 'FailedDelete' },
    ]);
  });

  it('treats an empty message as a failure', () => {
    expect(conditions(statusOf(web(2), [], start, ''))).toMatchObject([{ message: '' }]);
  });

  it('leaves an existing ReplicaFailure condition unchanged', () => {
    const before = [
      { type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message: 'first' },
    ];
    const failing = web(2, { status: { replicas: 0, conditions: before } });
    expect(conditions(statusOf(failing, [], start, 'second'))).toEqual(before);
  });

  it('removes ReplicaFailure when there is no failure, and keeps other conditions', () => {
    const other = { type: 'Else', status: 'True' };
    const before = [other, { type: 'ReplicaFailure', status: 'True' }];
    const failing = web(2, { status: { replicas: 0, conditions: before } });
    expect(conditions(statusOf(failing, [], start))).toEqual([other]);
    const healthy = web(2, { status: { replicas: 0, conditions: [other] } });
    expect(conditions(statusOf(healthy, [], start, 'no'))).toMatchObject([
      other,
      { type: 'ReplicaFailure' },
    ]);
  });
});
