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

/** A moment, in seconds since the start, with all that a status depends on. */
interface Moment {
  readonly wish?: DeploymentOptions;
  readonly own?: ReplicaSet | undefined;
  readonly olds?: readonly ReplicaSet[];
  readonly before?: DeploymentStatus;
  readonly at?: number;
  readonly created?: boolean;
}

const ten: DeploymentOptions = { replicas: 10, surge: 3, unavailable: 2 };

function statuses(...moments: Moment[]): DeploymentStatus[] {
  return callEach(
    deploymentStatus,
    moments.map(({ wish = ten, own, olds = [], before, at = 0, created }) => {
      const deployment: Deployment = before
        ? { status: before, ...createDeployment(wish) }
        : createDeployment(wish);
      const told = [deployment, own, olds, startMs + at * 1000];
      return created === undefined ? told : [...told, created];
    }),
  );
}

function found(status: DeploymentStatus | undefined, type: string) {
  return status?.conditions?.find((each) => each.type === type);
}

/** `True ReplicaSetUpdated`, and for how many seconds after the start its times stand. */
function told(condition: DeploymentCondition | undefined): unknown[] {
  if (!condition) return ['none'];
  const { status, reason, lastUpdateTime, lastTransitionTime } = condition;
  const seconds = (text?: string) => (text ? (Date.parse(text) - startMs) / 1000 : undefined);
  return [`${status} ${reason}`, seconds(lastUpdateTime), seconds(lastTransitionTime)];
}

/** What `Progressing` says at each moment. */
const progress = (...moments: Moment[]) =>
  statuses(...moments).map((status) => told(found(status, 'Progressing')));

/** The status of a rollout half way: so many new, so many old, so many available of all. */
function halfway(
  updated: number,
  old: number,
  available: number,
  ...conditions: DeploymentCondition[]
): DeploymentStatus {
  const counts = { updatedReplicas: updated, replicas: updated + old };
  return { conditions, ...counts, readyReplicas: available, availableReplicas: available };
}

describe('Status', () => {
  it('counts the Pods of all ReplicaSets, and those of the new one', () => {
    const own = createReplicaSet('new', 5, { running: 4, ready: 3, available: 2 });
    const olds = [
      createReplicaSet('a', 8, { available: 7 }),
      createReplicaSet('b', 0, { running: 1, available: 0 }),
    ];
    const [status] = statuses({ own, olds });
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

  it('is available while no more are missing than may be', () => {
    const available = (...counts: number[]) =>
      statuses(
        ...counts.map((count) => ({ own: createReplicaSet('new', 10, { available: count }) })),
      ).map((status) => told(found(status, 'Available')));
    expect(available(10, 8, 7), 'at least 10 - 2').toEqual([
      ['True MinimumReplicasAvailable', 0, 0],
      ['True MinimumReplicasAvailable', 0, 0],
      ['False MinimumReplicasUnavailable', 0, 0],
    ]);
    const [recreate] = statuses({
      wish: { replicas: 3, recreate: true },
      own: createReplicaSet('new', 3, { available: 2 }),
    });
    expect(found(recreate, 'Available')?.status, 'Recreate').toBe('False');
  });

  it('a condition that says the same keeps its times, one that turns has new ones', () => {
    const yes = { type: 'Available', status: 'True', reason: 'MinimumReplicasAvailable' };
    const times = { lastUpdateTime: timestampAt(1), lastTransitionTime: timestampAt(1) };
    const before = { conditions: [{ ...yes, ...times }] };
    const [same, turned] = statuses(
      { own: createReplicaSet('new', 10), before, at: 9 },
      { own: createReplicaSet('new', 10, { available: 0 }), before, at: 9 },
    );
    expect(told(found(same, 'Available'))).toEqual(['True MinimumReplicasAvailable', 1, 1]);
    expect(told(found(turned, 'Available'))).toEqual(['False MinimumReplicasUnavailable', 9, 9]);
    expect(same?.conditions?.filter(({ type }) => type === 'Available')).toHaveLength(1);
  });

  it('progress begins when the new ReplicaSet is created, or is found', () => {
    const own = createReplicaSet('new', 3, { running: 0, available: 0 });
    const olds = [createReplicaSet('old', 10)];
    const over = halfway(10, 0, 10, progressing('True', 'NewReplicaSetAvailable', 0));
    expect(
      progress(
        { own, olds, before: over, at: 60, created: true },
        { own, olds, before: halfway(0, 10, 10), at: 60, created: false },
        { olds, before: halfway(0, 10, 10), at: 60 },
      ),
      'created; found; neither',
    ).toEqual([
      ['True NewReplicaSetCreated', 60, 0],
      ['True FoundNewReplicaSet', 60, 60],
      ['none'],
    ]);
    const [without] = statuses({ olds, before: halfway(0, 10, 10) });
    expect(found(without, 'Available')?.status, 'without Progressing').toBe('True');
  });

  it('each kind of progress starts the clock again', () => {
    const had = (updated: number, old: number, available: number) =>
      halfway(updated, old, available, progressing('True', 'ReplicaSetUpdated', 10, 5));
    const own = createReplicaSet('new', 5, { available: 3 });
    const olds = [createReplicaSet('old', 6)];
    const ready = createReplicaSet('new', 5, { ready: 4, available: 3 });
    const moments: Moment[] = [
      { before: had(4, 6, 9), own, olds },
      { before: had(5, 7, 9), own, olds },
      { before: had(5, 6, 9), own: ready, olds },
      { before: { ...had(5, 6, 9), availableReplicas: 8 }, own, olds },
    ];
    const renewed = ['True ReplicaSetUpdated', 99, 5];
    expect(
      progress(...moments.map((moment) => ({ ...moment, at: 99 }))),
      'more new ones, fewer old ones, more ready, more available',
    ).toEqual([renewed, renewed, renewed, renewed]);
  });

  it('fewer new ones or fewer available ones are no progress, nor is standing still', () => {
    const had = (updated: number, old: number, available: number) =>
      halfway(updated, old, available, progressing('True', 'ReplicaSetUpdated', 10, 5));
    const own = createReplicaSet('new', 5, { available: 3 });
    const olds = [createReplicaSet('old', 6)];
    const stays = ['True ReplicaSetUpdated', 10, 5];
    expect(
      progress(
        { before: had(5, 6, 9), own, olds, at: 99 },
        { before: had(6, 6, 10), own, olds, at: 99 },
        { before: had(6, 5, 9), own, olds, at: 99 },
      ),
      'the same; fewer new; more old',
    ).toEqual([stays, stays, stays]);
  });

  it('it is complete when all are new and available', () => {
    const at = 70;
    const before = halfway(9, 1, 9, progressing('True', 'ReplicaSetUpdated', 10, 5));
    const full = createReplicaSet('new', 10);
    const gone = createReplicaSet('old', 0, { running: 0 });
    expect(progress({ own: full, olds: [gone], before, at })).toEqual([
      ['True NewReplicaSetAvailable', 70, 5],
    ]);
    const missing = (own: ReplicaSet, ...olds: ReplicaSet[]): Moment => ({
      own,
      olds,
      before,
      at,
    });
    const reasons = progress(
      missing(full, createReplicaSet('old', 0, { running: 1, available: 0 })),
      missing(createReplicaSet('new', 10, { available: 9 })),
      missing(createReplicaSet('new', 9), createReplicaSet('old', 1)),
    ).map(([reason]) => reason);
    expect(reasons, 'an old one runs; one is not available; one is old').toEqual([
      'True ReplicaSetUpdated',
      'True ReplicaSetUpdated',
      'True ReplicaSetUpdated',
    ]);
    const [created] = progress({
      wish: { replicas: 0 },
      own: createReplicaSet('new', 0),
      created: true,
    });
    expect(created?.[0], '0 replicas').toBe('True NewReplicaSetAvailable');
  });

  it('once complete, Pods that come and go are no rollout', () => {
    const before = halfway(10, 0, 8, progressing('True', 'NewReplicaSetAvailable', 10, 5));
    const stays = ['True NewReplicaSetAvailable', 10, 5];
    expect(
      progress(
        { own: createReplicaSet('new', 10, { available: 9 }), before, at: 5000 },
        { own: createReplicaSet('new', 12), before, at: 5000 },
      ),
      'the first line',
    ).toEqual([stays, stays]);
  });

  it('after a complete rollout the next one has no deadline until it is begun', () => {
    const before = halfway(10, 0, 10, progressing('True', 'NewReplicaSetAvailable', 10, 5));
    const moment = {
      before,
      own: createReplicaSet('new', 0),
      olds: [createReplicaSet('old', 10)],
      at: 5000,
    };
    expect(progress(moment), 'no deadline after NewReplicaSetAvailable').toEqual([
      ['True NewReplicaSetAvailable', 10, 5],
    ]);
    const own = createReplicaSet('new', 2, { available: 0 });
    const fewer = {
      before: { ...before, updatedReplicas: 0 },
      own,
      olds: [createReplicaSet('old', 10)],
      at: 60,
    };
    expect(progress(fewer), 'progress after an undo').toEqual([['True ReplicaSetUpdated', 60, 5]]);
  });

  it('more than the deadline without progress: exceeded', () => {
    const own = createReplicaSet('new', 5, { available: 3 });
    const olds = [createReplicaSet('old', 6)];
    const since = (reason: string) => halfway(5, 6, 9, progressing('True', reason, 10, 5));
    const at = (seconds: number, wish: DeploymentOptions, reason = 'ReplicaSetUpdated') => ({
      own,
      olds,
      before: since(reason),
      at: seconds,
      wish: { ...ten, ...wish },
    });
    expect(
      progress(
        at(40, { progressDeadlineSeconds: 30 }),
        at(40.001, { progressDeadlineSeconds: 30 }),
        at(610, {}),
        at(611, {}),
        at(611, {}, 'NewReplicaSetCreated'),
      ),
      '30 s after second 10, not yet and over; 600 s, not yet and over',
    ).toEqual([
      ['True ReplicaSetUpdated', 10, 5],
      ['False ProgressDeadlineExceeded', 40, 40],
      ['True ReplicaSetUpdated', 10, 5],
      ['False ProgressDeadlineExceeded', 611, 611],
      ['False ProgressDeadlineExceeded', 611, 611],
    ]);
  });

  it('exceeded, it stays so until there is progress again', () => {
    const failed = progressing('False', 'ProgressDeadlineExceeded', 611);
    const own = createReplicaSet('new', 5, { available: 3 });
    const olds = [createReplicaSet('old', 6)];
    expect(
      progress(
        { before: halfway(5, 6, 9, failed), own, olds, at: 9999 },
        { before: halfway(5, 6, 8, failed), own, olds, at: 9999 },
        { before: halfway(10, 0, 9, failed), own: createReplicaSet('new', 10), at: 9999 },
      ),
      'no progress; progress; complete',
    ).toEqual([
      ['False ProgressDeadlineExceeded', 611, 611],
      ['True ReplicaSetUpdated', 9999, 9999],
      ['True NewReplicaSetAvailable', 9999, 9999],
    ]);
  });

  it('paused, nobody counts', () => {
    const own = createReplicaSet('new', 5);
    const olds = [createReplicaSet('old', 6)];
    const wish = { ...ten, paused: true };
    const paused = progressing('Unknown', 'DeploymentPaused', 20);
    const failed = progressing('False', 'ProgressDeadlineExceeded', 20);
    const running = progressing('True', 'ReplicaSetUpdated', 10, 5);
    expect(
      progress(
        { wish, before: halfway(4, 6, 9, running), own, olds, at: 60 },
        { wish, before: halfway(4, 6, 9, paused), own, olds, at: 9999 },
        { wish, before: halfway(4, 6, 9, failed), own, olds, at: 60 },
        { wish, own: createReplicaSet('new', 10), at: 60 },
        { wish, olds, at: 60 },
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

  it('resumed, the clock starts again', () => {
    const own = createReplicaSet('new', 5);
    const olds = [createReplicaSet('old', 6)];
    const paused = progressing('Unknown', 'DeploymentPaused', 20);
    const resumed = progressing('Unknown', 'DeploymentResumed', 9999, 20);
    expect(
      progress(
        { before: halfway(5, 6, 11, paused), own, olds, at: 9999 },
        { before: halfway(5, 6, 11, resumed), own, olds, at: 10_599 },
        { before: halfway(5, 6, 11, resumed), own, olds, at: 10_600 },
        { before: halfway(5, 6, 10, paused), own, olds, at: 9999 },
      ),
      'resumed; 600 s later; one more; resumed with progress',
    ).toEqual([
      ['Unknown DeploymentResumed', 9999, 20],
      ['Unknown DeploymentResumed', 9999, 20],
      ['False ProgressDeadlineExceeded', 10_600, 10_600],
      ['True ReplicaSetUpdated', 9999, 9999],
    ]);
  });

  it('tells in words what happens, and why Pods could not be created', () => {
    const message = 'pods "new-" is forbidden: exceeded quota';
    const problem = { type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message };
    const own = createReplicaSet('new', 10, { available: 2 });
    const failing = { ...own, status: { ...own.status!, conditions: [problem] } };
    const [status, later] = statuses({ own: failing }, { own });
    expect(status?.conditions?.map(({ type, message }) => [type, message])).toEqual([
      ['Available', 'Deployment does not have minimum availability.'],
      ['Progressing', 'ReplicaSet "new" is progressing.'],
      ['ReplicaFailure', message],
    ]);
    expect(found(later, 'ReplicaFailure')).toBeUndefined();
  });

  it('a Deployment and its ReplicaSets may be nothing but that', () => {
    const status = deploymentStatus({}, {}, [{}], startMs);
    expect(status).toMatchObject({
      observedGeneration: 0,
      unavailableReplicas: 2,
    });
    expect(told(found(status, 'Available'))).toEqual(['False MinimumReplicasUnavailable', 0, 0]);
    expect(told(found(status, 'Progressing'))).toEqual(['True FoundNewReplicaSet', 0, 0]);
    const none = { observedGeneration: 9 };
    const [again] = statuses({
      before: none,
      own: createReplicaSet('new', 0),
      wish: { replicas: 1 },
    });
    expect(told(found(again, 'Progressing'))).toEqual(['True FoundNewReplicaSet', 0, 0]);
  });
});
