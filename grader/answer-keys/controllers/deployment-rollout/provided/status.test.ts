import type { Deployment, DeploymentCondition, DeploymentStatus, ReplicaSet } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { callEach } from '../call-each.ts';
import {
  createDeployment,
  createReplicaSet,
  type DeploymentOptions,
  progressing,
  startMs,
  timestampAt,
} from '../objects.ts';
import { deploymentStatus } from '../reference.ts';

/**
 * The inputs to `deploymentStatus`. `before` is the previous status, and `at` is the time in
 * seconds since `startMs`.
 */
interface StatusInput {
  readonly options?: DeploymentOptions;
  readonly newSet?: ReplicaSet | undefined;
  readonly olds?: readonly ReplicaSet[];
  readonly before?: DeploymentStatus;
  readonly at?: number;
  readonly created?: boolean;
}

const tenReplicas: DeploymentOptions = { replicas: 10, surge: 3, unavailable: 2 };

function computeStatuses(...inputs: StatusInput[]): DeploymentStatus[] {
  return callEach(
    deploymentStatus,
    inputs.map(({ options = tenReplicas, newSet, olds = [], before, at = 0, created }) => {
      const deployment: Deployment = before
        ? { status: before, ...createDeployment(options) }
        : createDeployment(options);
      const args = [deployment, newSet, olds, startMs + at * 1000];
      return created === undefined ? args : [...args, created];
    }),
  );
}

function findCondition(status: DeploymentStatus | undefined, type: string) {
  return status?.conditions?.find((each) => each.type === type);
}

/**
 * Returns a condition's status and reason (`True ReplicaSetUpdated`), then its update and
 * transition times in seconds since `startMs`.
 */
function summarize(condition: DeploymentCondition | undefined): unknown[] {
  if (!condition) return ['none'];
  const { status, reason, lastUpdateTime, lastTransitionTime } = condition;
  const seconds = (text?: string) => (text ? (Date.parse(text) - startMs) / 1000 : undefined);
  return [`${status} ${reason}`, seconds(lastUpdateTime), seconds(lastTransitionTime)];
}

/** Summarizes the `Progressing` condition for each input. */
const summarizeProgress = (...inputs: StatusInput[]) =>
  computeStatuses(...inputs).map((status) => summarize(findCondition(status, 'Progressing')));

/** Builds a mid-rollout status from the numbers of updated, old and available Pods. */
function midRolloutStatus(
  updated: number,
  old: number,
  available: number,
  ...conditions: DeploymentCondition[]
): DeploymentStatus {
  const counts = { updatedReplicas: updated, replicas: updated + old };
  return { conditions, ...counts, readyReplicas: available, availableReplicas: available };
}

describe('deploymentStatus', () => {
  it("counts the Pods of all ReplicaSets, and the new ReplicaSet's Pods as updated", () => {
    const newSet = createReplicaSet('new', 5, { running: 4, ready: 3, available: 2 });
    const olds = [
      createReplicaSet('a', 8, { available: 7 }),
      createReplicaSet('b', 0, { running: 1, available: 0 }),
    ];
    const [status] = computeStatuses({ newSet, olds });
    const expected = {
      replicas: 13,
      updatedReplicas: 4,
      readyReplicas: 10,
      availableReplicas: 9,
      unavailableReplicas: 4,
      observedGeneration: 1,
    };
    expect(status).toMatchObject(expected);
  });

  it('reports Available while at most maxUnavailable Pods are missing', () => {
    const available = (...counts: number[]) =>
      computeStatuses(
        ...counts.map((count) => ({ newSet: createReplicaSet('new', 10, { available: count }) })),
      ).map((status) => summarize(findCondition(status, 'Available')));
    expect(available(10, 8, 7), 'at least 10 - 2').toEqual([
      ['True MinimumReplicasAvailable', 0, 0],
      ['True MinimumReplicasAvailable', 0, 0],
      ['False MinimumReplicasUnavailable', 0, 0],
    ]);
    const [recreate] = computeStatuses({
      options: { replicas: 3, recreate: true },
      newSet: createReplicaSet('new', 3, { available: 2 }),
    });
    expect(findCondition(recreate, 'Available')?.status, 'Recreate').toBe('False');
  });

  it("updates a condition's timestamps only if the condition changes", () => {
    const availableCondition = {
      type: 'Available',
      status: 'True',
      reason: 'MinimumReplicasAvailable',
    };
    const times = { lastUpdateTime: timestampAt(1), lastTransitionTime: timestampAt(1) };
    const before = { conditions: [{ ...availableCondition, ...times }] };
    const [same, changed] = computeStatuses(
      { newSet: createReplicaSet('new', 10), before, at: 9 },
      { newSet: createReplicaSet('new', 10, { available: 0 }), before, at: 9 },
    );
    expect(summarize(findCondition(same, 'Available'))).toEqual([
      'True MinimumReplicasAvailable',
      1,
      1,
    ]);
    expect(summarize(findCondition(changed, 'Available'))).toEqual([
      'False MinimumReplicasUnavailable',
      9,
      9,
    ]);
    expect(same?.conditions?.filter(({ type }) => type === 'Available')).toHaveLength(1);
  });

  it('sets Progressing when the new ReplicaSet is created or found', () => {
    const newSet = createReplicaSet('new', 3, { running: 0, available: 0 });
    const olds = [createReplicaSet('old', 10)];
    const completed = midRolloutStatus(10, 0, 10, progressing('True', 'NewReplicaSetAvailable', 0));
    expect(
      summarizeProgress(
        { newSet, olds, before: completed, at: 60, created: true },
        { newSet, olds, before: midRolloutStatus(0, 10, 10), at: 60, created: false },
        { olds, before: midRolloutStatus(0, 10, 10), at: 60 },
      ),
      'created; found; neither',
    ).toEqual([
      ['True NewReplicaSetCreated', 60, 0],
      ['True FoundNewReplicaSet', 60, 60],
      ['none'],
    ]);
    const [withoutProgressing] = computeStatuses({ olds, before: midRolloutStatus(0, 10, 10) });
    expect(findCondition(withoutProgressing, 'Available')?.status, 'without Progressing').toBe(
      'True',
    );
  });

  it('resets the progress deadline on any kind of progress', () => {
    const previousStatus = (updated: number, old: number, available: number) =>
      midRolloutStatus(updated, old, available, progressing('True', 'ReplicaSetUpdated', 10, 5));
    const newSet = createReplicaSet('new', 5, { available: 3 });
    const olds = [createReplicaSet('old', 6)];
    const ready = createReplicaSet('new', 5, { ready: 4, available: 3 });
    const inputs: StatusInput[] = [
      { before: previousStatus(4, 6, 9), newSet, olds },
      { before: previousStatus(5, 7, 9), newSet, olds },
      { before: previousStatus(5, 6, 9), newSet: ready, olds },
      { before: { ...previousStatus(5, 6, 9), availableReplicas: 8 }, newSet, olds },
    ];
    const renewed = ['True ReplicaSetUpdated', 99, 5];
    expect(
      summarizeProgress(...inputs.map((input) => ({ ...input, at: 99 }))),
      'more new ones, fewer old ones, more ready, more available',
    ).toEqual([renewed, renewed, renewed, renewed]);
  });

  it("doesn't count unchanged counts, fewer updated Pods or fewer available Pods as progress", () => {
    const previousStatus = (updated: number, old: number, available: number) =>
      midRolloutStatus(updated, old, available, progressing('True', 'ReplicaSetUpdated', 10, 5));
    const newSet = createReplicaSet('new', 5, { available: 3 });
    const olds = [createReplicaSet('old', 6)];
    const unchanged = ['True ReplicaSetUpdated', 10, 5];
    expect(
      summarizeProgress(
        { before: previousStatus(5, 6, 9), newSet, olds, at: 99 },
        { before: previousStatus(6, 6, 10), newSet, olds, at: 99 },
        { before: previousStatus(6, 5, 9), newSet, olds, at: 99 },
      ),
      'the same; fewer new; more old',
    ).toEqual([unchanged, unchanged, unchanged]);
  });

  it('reports completion when all Pods are updated and available', () => {
    const at = 70;
    const before = midRolloutStatus(9, 1, 9, progressing('True', 'ReplicaSetUpdated', 10, 5));
    const full = createReplicaSet('new', 10);
    const emptyOld = createReplicaSet('old', 0, { running: 0 });
    expect(summarizeProgress({ newSet: full, olds: [emptyOld], before, at })).toEqual([
      ['True NewReplicaSetAvailable', 70, 5],
    ]);
    const incomplete = (newSet: ReplicaSet, ...olds: ReplicaSet[]): StatusInput => ({
      newSet,
      olds,
      before,
      at,
    });
    const reasons = summarizeProgress(
      incomplete(full, createReplicaSet('old', 0, { running: 1, available: 0 })),
      incomplete(createReplicaSet('new', 10, { available: 9 })),
      incomplete(createReplicaSet('new', 9), createReplicaSet('old', 1)),
    ).map(([reason]) => reason);
    expect(reasons, 'an old one runs; one is not available; one is old').toEqual([
      'True ReplicaSetUpdated',
      'True ReplicaSetUpdated',
      'True ReplicaSetUpdated',
    ]);
    const [created] = summarizeProgress({
      options: { replicas: 0 },
      newSet: createReplicaSet('new', 0),
      created: true,
    });
    expect(created?.[0], '0 replicas').toBe('True NewReplicaSetAvailable');
  });

  it('stays complete when Pods come and go after the rollout', () => {
    const before = midRolloutStatus(10, 0, 8, progressing('True', 'NewReplicaSetAvailable', 10, 5));
    const unchanged = ['True NewReplicaSetAvailable', 10, 5];
    expect(
      summarizeProgress(
        { newSet: createReplicaSet('new', 10, { available: 9 }), before, at: 5000 },
        { newSet: createReplicaSet('new', 12), before, at: 5000 },
      ),
      'the rollout is already complete',
    ).toEqual([unchanged, unchanged]);
  });

  it('applies no deadline after a complete rollout until the next one makes progress', () => {
    const before = midRolloutStatus(
      10,
      0,
      10,
      progressing('True', 'NewReplicaSetAvailable', 10, 5),
    );
    const input = {
      before,
      newSet: createReplicaSet('new', 0),
      olds: [createReplicaSet('old', 10)],
      at: 5000,
    };
    expect(summarizeProgress(input), 'no deadline after NewReplicaSetAvailable').toEqual([
      ['True NewReplicaSetAvailable', 10, 5],
    ]);
    const newSet = createReplicaSet('new', 2, { available: 0 });
    const fewer = {
      before: { ...before, updatedReplicas: 0 },
      newSet,
      olds: [createReplicaSet('old', 10)],
      at: 60,
    };
    expect(summarizeProgress(fewer), 'progress after an undo').toEqual([
      ['True ReplicaSetUpdated', 60, 5],
    ]);
  });

  it('reports ProgressDeadlineExceeded once the deadline passes without progress', () => {
    const newSet = createReplicaSet('new', 5, { available: 3 });
    const olds = [createReplicaSet('old', 6)];
    const statusWithReason = (reason: string) =>
      midRolloutStatus(5, 6, 9, progressing('True', reason, 10, 5));
    const at = (seconds: number, options: DeploymentOptions, reason = 'ReplicaSetUpdated') => ({
      newSet,
      olds,
      before: statusWithReason(reason),
      at: seconds,
      options: { ...tenReplicas, ...options },
    });
    expect(
      summarizeProgress(
        at(40, { progressDeadlineSeconds: 30 }),
        at(40.001, { progressDeadlineSeconds: 30 }),
        at(610, {}),
        at(611, {}),
        at(611, {}, 'NewReplicaSetCreated'),
      ),
      'at and just past a 30 s deadline, then the same for the default 600 s',
    ).toEqual([
      ['True ReplicaSetUpdated', 10, 5],
      ['False ProgressDeadlineExceeded', 40, 40],
      ['True ReplicaSetUpdated', 10, 5],
      ['False ProgressDeadlineExceeded', 611, 611],
      ['False ProgressDeadlineExceeded', 611, 611],
    ]);
  });

  it('keeps ProgressDeadlineExceeded until there is progress again', () => {
    const failed = progressing('False', 'ProgressDeadlineExceeded', 611);
    const newSet = createReplicaSet('new', 5, { available: 3 });
    const olds = [createReplicaSet('old', 6)];
    expect(
      summarizeProgress(
        { before: midRolloutStatus(5, 6, 9, failed), newSet, olds, at: 9999 },
        { before: midRolloutStatus(5, 6, 8, failed), newSet, olds, at: 9999 },
        {
          before: midRolloutStatus(10, 0, 9, failed),
          newSet: createReplicaSet('new', 10),
          at: 9999,
        },
      ),
      'no progress; progress; complete',
    ).toEqual([
      ['False ProgressDeadlineExceeded', 611, 611],
      ['True ReplicaSetUpdated', 9999, 9999],
      ['True NewReplicaSetAvailable', 9999, 9999],
    ]);
  });

  it("doesn't track progress or the deadline while paused", () => {
    const newSet = createReplicaSet('new', 5);
    const olds = [createReplicaSet('old', 6)];
    const options = { ...tenReplicas, paused: true };
    const paused = progressing('Unknown', 'DeploymentPaused', 20);
    const failed = progressing('False', 'ProgressDeadlineExceeded', 20);
    const running = progressing('True', 'ReplicaSetUpdated', 10, 5);
    expect(
      summarizeProgress(
        { options, before: midRolloutStatus(4, 6, 9, running), newSet, olds, at: 60 },
        { options, before: midRolloutStatus(4, 6, 9, paused), newSet, olds, at: 9999 },
        { options, before: midRolloutStatus(4, 6, 9, failed), newSet, olds, at: 60 },
        { options, newSet: createReplicaSet('new', 10), at: 60 },
        { options, olds, at: 60 },
      ),
      'now paused; already paused; exceeded before; complete; without a new one',
    ).toEqual([
      ['Unknown DeploymentPaused', 60, 60],
      ['Unknown DeploymentPaused', 20, 20],
      ['False ProgressDeadlineExceeded', 20, 20],
      ['Unknown DeploymentPaused', 60, 60],
      ['Unknown DeploymentPaused', 60, 60],
    ]);
  });

  it('resets the progress deadline on resume', () => {
    const newSet = createReplicaSet('new', 5);
    const olds = [createReplicaSet('old', 6)];
    const paused = progressing('Unknown', 'DeploymentPaused', 20);
    const resumed = progressing('Unknown', 'DeploymentResumed', 9999, 20);
    expect(
      summarizeProgress(
        { before: midRolloutStatus(5, 6, 11, paused), newSet, olds, at: 9999 },
        { before: midRolloutStatus(5, 6, 11, resumed), newSet, olds, at: 10_599 },
        { before: midRolloutStatus(5, 6, 11, resumed), newSet, olds, at: 10_600 },
        { before: midRolloutStatus(5, 6, 10, paused), newSet, olds, at: 9999 },
      ),
      'resumed; 600 s later; one more; resumed with progress',
    ).toEqual([
      ['Unknown DeploymentResumed', 9999, 20],
      ['Unknown DeploymentResumed', 9999, 20],
      ['False ProgressDeadlineExceeded', 10_600, 10_600],
      ['True ReplicaSetUpdated', 9999, 9999],
    ]);
  });

  it("sets condition messages, including why Pods couldn't be created", () => {
    const message = 'pods "new-" is forbidden: exceeded quota';
    const problem = { type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message };
    const newSet = createReplicaSet('new', 10, { available: 2 });
    const failing = { ...newSet, status: { ...newSet.status!, conditions: [problem] } };
    const [status, later] = computeStatuses({ newSet: failing }, { newSet });
    expect(status?.conditions?.map(({ type, message }) => [type, message])).toEqual([
      ['Available', 'Deployment does not have minimum availability.'],
      ['Progressing', 'ReplicaSet "new" is progressing.'],
      ['ReplicaFailure', message],
    ]);
    expect(findCondition(later, 'ReplicaFailure')).toBeUndefined();
  });

  it('accepts an empty Deployment and empty ReplicaSets', () => {
    const status = deploymentStatus({}, {}, [{}], startMs);
    expect(status).toMatchObject({
      observedGeneration: 0,
      unavailableReplicas: 2,
    });
    expect(summarize(findCondition(status, 'Available'))).toEqual([
      'False MinimumReplicasUnavailable',
      0,
      0,
    ]);
    expect(summarize(findCondition(status, 'Progressing'))).toEqual([
      'True FoundNewReplicaSet',
      0,
      0,
    ]);
    const emptyStatus = { observedGeneration: 9 };
    const [nextStatus] = computeStatuses({
      before: emptyStatus,
      newSet: createReplicaSet('new', 0),
      options: { replicas: 1 },
    });
    expect(summarize(findCondition(nextStatus, 'Progressing'))).toEqual([
      'True FoundNewReplicaSet',
      0,
      0,
    ]);
  });
});
