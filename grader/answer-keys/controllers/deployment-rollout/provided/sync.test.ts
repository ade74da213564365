import { ApiError, apiResources, notFound, type ReplicaSet } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { createReplicaSet, type DeploymentOptions, progressing } from '../objects.ts';
import { DeploymentController } from '../reference.ts';
import {
  describeOutcome,
  imageOf,
  ownedByDeployment,
  podOwnedBy,
  World,
  type WorldOptions,
} from '../world.ts';

const tenReplicas: DeploymentOptions = { replicas: 10, surge: 3, unavailable: 2 };
const recreateThree: DeploymentOptions = { replicas: 3, recreate: true };
const serverError = new ApiError({ code: 500, reason: 'InternalError', message: 'not today' });

/** Returns builders for ReplicaSets with these desired-replicas and max-replicas annotations. */
function replicaSetBuilders(desired: number, max: number) {
  const old = (size: number, overrides = {}) =>
    createReplicaSet('old', size, { desired, max, revision: 1, ...overrides });
  const young = (size: number, overrides = {}) =>
    createReplicaSet('young', size, {
      desired,
      max,
      image: 'v2',
      revision: 2,
      at: 9,
      ...overrides,
    });
  return { old, young };
}

const { old, young } = replicaSetBuilders(10, 13);

/** Creates a simulated cluster that runs the reference solution. */
function createWorld(
  options: DeploymentOptions,
  sets: readonly ReplicaSet[] = [],
  worldOptions: WorldOptions = {},
): World {
  return new World(options, sets, {
    ControllerClass: DeploymentController,
    showRevisions: true,
    ...worldOptions,
  });
}

describe("the provided parts of the Deployment controller's sync", () => {
  it("does nothing for a Deployment that isn't in the cache", () => {
    const world = createWorld(tenReplicas);
    expect(world.syncWithStaleCache()).toBeUndefined();
    expect(world.cluster.writes).toEqual([]);
  });

  it('creates the new ReplicaSet with the right size and revision', () => {
    const counts = {
      replicas: 10,
      updatedReplicas: 10,
      readyReplicas: 10,
      availableReplicas: 10,
    };
    const done = progressing('True', 'NewReplicaSetAvailable', -60);
    const world = createWorld({ ...tenReplicas, minReadySeconds: 7 }, [old(10, { revision: 3 })], {
      status: { ...counts, conditions: [done] },
    });
    world.sync();
    expect(world.cluster.writes[0]?.body, "the request from the stub's `#create`").toMatchObject({
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
    });
    expect(world.takeSteps()).toEqual(['the new one is created with size 3 revision 4']);
    const created = world.replicaSets().find((each) => imageOf(each) === 'v2');
    const hash = created?.metadata.labels?.['pod-template-hash'];
    const labels = { app: 'web', 'pod-template-hash': hash };
    expect(created, 'the stored ReplicaSet').toMatchObject({
      metadata: {
        name: `web-${hash}`,
        labels,
        annotations: {
          'deployment.kubernetes.io/desired-replicas': '10',
          'deployment.kubernetes.io/max-replicas': '13',
        },
        ownerReferences: [
          {
            apiVersion: 'apps/v1',
            kind: 'Deployment',
            name: 'web',
            uid: 'uid-web',
            controller: true,
            blockOwnerDeletion: true,
          },
        ],
      },
      spec: {
        minReadySeconds: 7,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'v2' }] } },
      },
    });
    expect(world.condition('Progressing')).toBe('True NewReplicaSetCreated');
    expect(world.cluster.told, 'recorded events').toEqual([
      {
        about: 'Deployment default/web',
        type: 'Normal',
        reason: 'ScalingReplicaSet',
        message: `Scaled up replica set web-${hash} from 0 to 3`,
      },
    ]);
  });

  it('creates the new ReplicaSet empty if maxSurge leaves no room', () => {
    const world = createWorld({ replicas: 10, surge: 0 }, [old(10, { max: 10 })]);
    expect(world.step()).toEqual(['the new one is created with size 0 revision 2']);
    expect(world.cluster.told, 'nothing was scaled').toEqual([]);
  });

  it('writes nothing if only maxSurge has changed', () => {
    const sets = [old(8), young(5, { available: 0 })];
    const world = createWorld({ ...tenReplicas, surge: 2 }, sets);
    expect(world.step(), 'the sizes are right').toEqual([]);
  });

  it('reuses an old ReplicaSet with the next revision after a rollback', () => {
    const rolledBack = createReplicaSet('first', 0, {
      image: 'v2',
      revision: 1,
      desired: 10,
      max: 13,
    });
    const world = createWorld(tenReplicas, [
      rolledBack,
      createReplicaSet('second', 10, { desired: 10, max: 13, revision: 2, at: 5 }),
    ]);
    expect(world.step(), 'its revision').toEqual(['first gets size 0 revision 3']);
    expect(world.step(), 'its size').toEqual(['first gets size 3 revision 3']);
  });

  it("ignores ReplicaSets that the Deployment doesn't control", () => {
    const world = createWorld({ replicas: 2 });
    const { server } = world.cluster;
    server.place('replicasets', ownedByDeployment(old(9), 'uid-of-another-web'));
    server.place('replicasets', young(4, { image: 'v2' }));
    const elsewhere = ownedByDeployment(createReplicaSet('elsewhere', 5, { revision: 8 }));
    Object.assign(elsewhere.metadata!, { namespace: 'other' });
    server.place('replicasets', elsewhere);
    expect(world.step(), 'another uid, no owner, another namespace').toEqual([
      'the new one is created with size 2 revision 1',
    ]);
  });

  it('writes the status only when it has changed', () => {
    const world = createWorld(tenReplicas, [old(8), young(5, { available: 4 })]);
    world.syncUntilStable();
    expect(world.status()).toMatchObject({ replicas: 13, updatedReplicas: 5 });
    world.cluster.takeWrites();
    world.sync();
    expect(world.cluster.writes, 'a sync that finds nothing new').toEqual([]);
  });

  it('prunes the revision history once the rollout is complete', () => {
    const options = { ...tenReplicas, revisionHistoryLimit: 1 };
    const olds = [1, 2, 3].map((revision) => createReplicaSet(`r${revision}`, 0, { revision }));
    const world = createWorld(options, [...olds, young(10, { revision: 4 })]);
    world.syncUntilStable();
    expect(world.takeSteps().sort(), 'the pruned ReplicaSets').toEqual([
      'r1 is deleted',
      'r2 is deleted',
    ]);
    expect(world.condition('Progressing')).toBe('True NewReplicaSetAvailable');
  });

  it('deletes nothing until the rollout is complete', () => {
    const options = { ...tenReplicas, revisionHistoryLimit: 0 };
    const sets = [createReplicaSet('r1', 0, { revision: 1 }), young(10, { available: 9 })];
    const world = createWorld(options, sets);
    world.syncUntilStable();
    expect(world.takeSteps()).toEqual([]);
  });

  it('ignores NotFound when deleting a ReplicaSet', () => {
    const world = createWorld({ ...tenReplicas, revisionHistoryLimit: 0 }, [
      createReplicaSet('r1', 0, { revision: 1 }),
      createReplicaSet('r2', 0, { revision: 2 }),
      young(10, { revision: 3 }),
    ]);
    const { cluster } = world;
    cluster.fail({
      verb: 'delete',
      resource: 'replicasets',
      nth: 1,
      error: notFound(apiResources.replicasets, 'r1'),
    });
    expect(describeOutcome(() => world.sync())).toBe('nothing was thrown');
    const [first, ...others] = world.takeSteps();
    expect(first, 'the first is gone already').toMatch(/^r[12] is deleted, refused with 404$/);
    expect(others, 'the other is deleted').toEqual([
      first?.startsWith('r1') ? 'r2 is deleted' : 'r1 is deleted',
    ]);
    cluster.fail({ verb: 'delete', resource: 'replicasets', error: serverError });
    cluster.server.place(
      'replicasets',
      ownedByDeployment(createReplicaSet('r0', 0, { revision: 0 })),
    );
    expect(
      describeOutcome(() => world.sync()),
      'other errors propagate',
    ).toBe('500 InternalError');
  });

  it('creates no duplicate with a stale cache, because the name is deterministic', () => {
    const world = createWorld({ replicas: 4 });
    world.sync();
    world.takeSteps();
    expect(
      describeOutcome(() => world.syncWithStaleCache()),
      '409 of the second create',
    ).toBe('409 AlreadyExists');
    world.syncUntilStable();
    expect(world.sizes(), 'one ReplicaSet').toEqual({ v2: 4 });
  });

  it('overwrites nothing with a stale cache, because the update conflicts', () => {
    const world = createWorld(tenReplicas, [old(8), young(3)]);
    world.sync();
    world.cluster.deliver('deployments');
    expect(
      describeOutcome(() => world.syncWithStaleCache()),
      '409 of the second update',
    ).toBe('409 Conflict');
    expect(world.sizes()).toEqual({ v1: 8, v2: 5 });
  });

  it('requeues for just after the progress deadline', () => {
    const options = { ...tenReplicas, progressDeadlineSeconds: 30 };
    const broken = young(5, { available: 0 });
    const world = createWorld(options, [old(8), broken], {
      status: { conditions: [progressing('True', 'ReplicaSetUpdated', -10)] },
    });
    world.sync();
    const result = world.sync();
    const extraMs = (result?.requeueAfterMs ?? 0) - 30_000;
    expect(extraMs, '30 s, and up to 1 s more').toBeGreaterThan(0);
    expect(extraMs, '30 s, and up to 1 s more').toBeLessThanOrEqual(1000);
    world.cluster.clock.advance(result?.requeueAfterMs ?? 0);
    expect(world.sync(), 'exceeded').toBeUndefined();
    expect(world.condition('Progressing')).toBe('False ProgressDeadlineExceeded');
  });

  it("doesn't requeue a complete rollout", () => {
    const world = createWorld(tenReplicas, [young(10)]);
    expect(world.sync(), 'NewReplicaSetAvailable').toBeUndefined();
  });

  it('enqueues the Deployment on every relevant change', () => {
    const world = createWorld(
      { replicas: 3, recreate: true },
      [old(0), young(1, { available: 0 })],
      {
        withHandlers: true,
      },
    );
    const { server } = world.cluster;
    const immediately = { gracePeriodSeconds: 0 };
    const pods = ['p1', 'p2', 'p3'].map((name) => podOwnedBy(name, 'old', 'Running'));
    pods[1]!.metadata!.ownerReferences![0]!.uid = 'uid-of-an-earlier-one';
    const others = [podOwnedBy('lost', 'unknown', 'Running'), { metadata: { name: 'free' } }];
    for (const each of [...pods, ...others]) server.place('pods', each);
    const webKey = ['default/web'];
    expect(world.drainQueue(), 'the initial lists').toEqual(webKey);
    world.edit((spec) => {
      spec.replicas = 4;
    });
    expect(world.drainQueue(), 'the Deployment has changed').toEqual(webKey);
    world.updateReplicaSetStatuses();
    expect(world.drainQueue(), 'its ReplicaSets have changed').toEqual(webKey);
    for (const name of ['p2', 'lost', 'free']) server.delete('pods', 'default', name, immediately);
    expect(world.drainQueue(), 'unrelated Pods are gone').toEqual([]);
    server.delete('pods', 'default', 'p1', immediately);
    expect(world.drainQueue(), 'a Pod of an old ReplicaSet is gone').toEqual(webKey);
    server.delete('pods', 'default', 'p3', immediately);
    world.cluster.informer('pods').relist();
    expect(world.drainQueue(), 'another is, but nobody saw it go').toEqual(webKey);
    server.delete('replicasets', 'default', 'old');
    expect(world.drainQueue(), 'a ReplicaSet is gone').toEqual(webKey);
    server.delete('replicasets', 'default', 'young');
    world.cluster.informer('replicasets').relist();
    expect(world.drainQueue(), 'another is, but nobody saw it go').toEqual(webKey);
    server.place('replicasets', createReplicaSet('free', 1));
    expect(world.drainQueue(), 'an unowned ReplicaSet was added').toEqual([]);
  });

  it('accepts a Deployment that has only a name', () => {
    const world = createWorld(tenReplicas);
    world.cluster.server.place('deployments', { metadata: { name: 'bare' } });
    expect(world.step('default/bare')).toHaveLength(1);
    world.updateReplicaSetStatuses();
    expect(world.step('default/bare')).toEqual([]);
    expect(world.cluster.server.get('deployments', 'default', 'bare').status).toMatchObject({
      availableReplicas: 1,
    });
  });

  it('measures the deadline from the last progress, not from the last sync', () => {
    const options = { ...tenReplicas, progressDeadlineSeconds: 30 };
    const world = createWorld(options, [old(8), young(5, { available: 0 })]);
    world.syncUntilStable();
    const first = world.sync()?.requeueAfterMs;
    world.cluster.clock.advance(12_000);
    expect(world.sync()?.requeueAfterMs, '12 s later').toBe(first! - 12_000);
  });

  it('decides completion from the current counts, not from the previous status', () => {
    const counts = { replicas: 10, updatedReplicas: 10, readyReplicas: 10, availableReplicas: 10 };
    const unused = createReplicaSet('r1', 0, { revision: 1 });
    const options = { ...tenReplicas, revisionHistoryLimit: 0 };
    const status = { ...counts, conditions: [progressing('True', 'NewReplicaSetAvailable')] };
    const before = createWorld(options, [unused, young(10, { available: 9 })], { status });
    expect(before.step(), 'it was complete').toEqual([]);
    const completeNow = createWorld(options, [unused, young(10)], {
      status: { ...counts, availableReplicas: 9 },
    });
    expect(completeNow.step(), 'it is complete').toEqual(['r1 is deleted']);
  });

  it('propagates errors from a status update, including conflicts', () => {
    const world = createWorld(tenReplicas, [old(8), young(5, { available: 4 })]);
    world.cluster.deliver();
    world.edit((spec) => {
      spec.minReadySeconds = 1;
    });
    expect(describeOutcome(() => world.syncWithStaleCache())).toBe('409 Conflict');
    world.cluster.fail({ verb: 'updateStatus', resource: 'deployments', error: serverError });
    expect(describeOutcome(() => world.sync())).toBe('500 InternalError');
  });

  it("considers only the controller among a ReplicaSet's owners", () => {
    const reference = (name: string, controller: boolean) => ({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      name,
      uid: `uid-${name}`,
      controller,
    });
    const syncWithOwners = (...ownerReferences: ReturnType<typeof reference>[]) => {
      const world = createWorld(tenReplicas);
      const replicaSet = ownedByDeployment(young(10));
      const metadata = { ...replicaSet.metadata, ownerReferences };
      world.cluster.server.place('replicasets', { ...replicaSet, metadata });
      return world.step();
    };
    expect(syncWithOwners(reference('other', false), reference('web', true)), 'its own').toEqual(
      [],
    );
    expect(
      syncWithOwners(reference('web', false), reference('other', true)),
      'controlled by another Deployment',
    ).toEqual(['the new one is created with size 10 revision 1']);
  });

  it('handles a ReplicaSet named constructor', () => {
    const broken = young(5, { available: 0 });
    const oddlyNamed = createReplicaSet('constructor', 8, { desired: 10, max: 13, revision: 1 });
    expect(createWorld(tenReplicas, [oddlyNamed, broken]).step(), 'it keeps its size').toEqual([]);
  });
});

describe('deleting, pausing and scaling a Deployment', () => {
  const deletedAt = '2025-01-01T00:00:00Z';
  const { old, young } = replicaSetBuilders(3, 3);

  it('updates only the status of a Deployment that is being deleted', () => {
    const metadata = { name: 'web', namespace: 'default', deletionTimestamp: deletedAt };
    const world = createWorld({ replicas: 5 }, [old(3)], { metadata });
    expect(world.step()).toEqual([]);
    expect(world.status().replicas).toBe(3);
  });

  it("scales a paused Deployment, but doesn't roll it out or create a ReplicaSet", () => {
    const paused = { replicas: 3, surge: 0, paused: true };
    expect(createWorld(paused, [old(3)]).step(), 'no new ReplicaSet').toEqual([]);
    const oldAndNew = [old(2), young(1)];
    expect(createWorld(paused, oldAndNew).step(), 'no rollout step').toEqual([]);
    const larger = createWorld({ ...paused, replicas: 6 }, [
      ...oldAndNew,
      createReplicaSet('empty', 0, { desired: 3, max: 3 }),
    ]);
    expect(larger.step().sort(), 'both doubled').toEqual([
      'old gets size 4 revision 1',
      'young gets size 2 revision 2',
    ]);
    expect(larger.sync()).toBeUndefined();
    expect(larger.condition('Progressing')).toBe('Unknown DeploymentPaused');
  });

  it('continues the rollout and resets the deadline on resume', () => {
    const options = { replicas: 3, surge: 1, unavailable: 0 };
    const stuck = progressing('Unknown', 'DeploymentPaused', -9999);
    const sets = [old(3, { max: 4 }), young(1, { max: 4, available: 0 })];
    const world = createWorld(options, sets, { status: { conditions: [stuck] } });
    const result = world.sync();
    expect(world.condition('Progressing')).toBe('True ReplicaSetUpdated');
    expect(result?.requeueAfterMs).toBeGreaterThan(600_000);
  });

  it('handles a change in replicas before continuing a rollout', () => {
    const options = { replicas: 6, surge: 0, unavailable: 1 };
    const world = createWorld(options, [old(2), young(1)]);
    expect(world.step().sort()).toEqual([
      'old gets size 4 revision 1',
      'young gets size 2 revision 2',
    ]);
    const annotations = world.replicaSets().map(({ metadata }) => metadata.annotations);
    for (const each of annotations)
      expect(each, 'the annotations are up to date').toMatchObject({
        'deployment.kubernetes.io/desired-replicas': '6',
        'deployment.kubernetes.io/max-replicas': '6',
      });
    world.updateReplicaSetStatuses();
    expect(world.step(), 'then the rollout continues').toEqual(['old gets size 3 revision 1']);
  });

  it('computes shares from the surge that was in effect at the last scaling', () => {
    const before = { desired: 10, max: 13 };
    const sets = [old(8, before), young(5, { ...before, available: 0 })];
    const world = createWorld({ replicas: 10, surge: 2, unavailable: 2 }, sets);
    expect(world.step(), 'the sizes are right').toEqual([]);
    world.edit((spec) => {
      spec.replicas = 20;
    });
    expect(world.step().sort(), '8 · 22 / 13 and 5 · 22 / 13').toEqual([
      'old gets size 14 revision 1',
      'young gets size 8 revision 2',
    ]);
  });

  it('resizes if even one ReplicaSet was last scaled for a different count', () => {
    const options = { replicas: 4, surge: 0, unavailable: 1 };
    const done = { desired: 4, max: 4 };
    const world = createWorld(options, [old(2, done), young(2, { desired: 3, max: 4 })]);
    world.sync();
    expect(world.takeSteps(), 'its annotations are written').toEqual([
      'young gets size 2 revision 2',
    ]);
    expect(world.step()).toEqual(['old gets size 1 revision 1']);
  });

  it('updates the annotations even if resizing changes no size', () => {
    const world = createWorld({ ...recreateThree, replicas: 4 }, [old(2), young(1)]);
    expect(world.step().sort()).toEqual([
      'old gets size 2 revision 1',
      'young gets size 1 revision 2',
    ]);
    expect(world.step(), 'then Recreate continues').toEqual(['old gets size 0 revision 1']);
  });

  it('resizes if only the new ReplicaSet was last scaled for a different count', () => {
    const sets = [old(2, { desired: 8, max: 4 }), young(2, { desired: 4, max: 4 })];
    expect(createWorld({ replicas: 8, surge: 0 }, sets).step().sort()).toEqual([
      'old gets size 4 revision 1',
      'young gets size 4 revision 2',
    ]);
  });

  it('fixes a stale annotation once instead of resizing forever', () => {
    const world = createWorld({ replicas: 3, surge: 1 }, [young(3, { desired: 5, max: 6 })]);
    expect(world.step(), 'its annotations').toEqual(['young gets size 3 revision 2']);
    expect(world.step(), 'once').toEqual([]);
  });

  it("doesn't resize because of empty or unannotated ReplicaSets", () => {
    const options = { replicas: 3, surge: 1, unavailable: 0 };
    const unannotated = createReplicaSet('old', 3);
    const world = createWorld(options, [unannotated, young(0, { desired: 9, max: 9 })]);
    expect(world.step()).toEqual(['young gets size 1 revision 2']);
    for (const desired of ['some', 'x9', '9x'])
      expect(
        createWorld(options, [createReplicaSet('old', 3, { desired })]).step(),
        'not a number',
      ).toEqual(['the new one is created with size 1 revision 1']);
  });
});
