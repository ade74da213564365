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

const ten: DeploymentOptions = { replicas: 10, surge: 3, unavailable: 2 };
const three: DeploymentOptions = { replicas: 3, recreate: true };
const refusal = new ApiError({ code: 500, reason: 'InternalError', message: 'not today' });

/** ReplicaSets whose sizes were written for so many replicas. */
function setsFor(desired: number, max: number) {
  const old = (size: number, more = {}) =>
    createReplicaSet('old', size, { desired, max, revision: 1, ...more });
  const young = (size: number, more = {}) =>
    createReplicaSet('young', size, { desired, max, image: 'v2', revision: 2, at: 9, ...more });
  return { old, young };
}

const { old, young } = setsFor(10, 13);

/** A cluster with the reference in it. */
function openWorld(
  wish: DeploymentOptions,
  sets: readonly ReplicaSet[] = [],
  beginning: WorldOptions = {},
): World {
  return new World(wish, sets, {
    ControllerClass: DeploymentController,
    showRevisions: true,
    ...beginning,
  });
}

describe('what a sync does besides the steps of a learner', () => {
  it('a Deployment that is not in the cache is nothing to do', () => {
    const world = openWorld(ten);
    expect(world.syncWithStaleCache()).toBeUndefined();
    expect(world.cluster.writes).toEqual([]);
  });

  it('the new ReplicaSet is created with the size and the revision it should have', () => {
    const counts = {
      replicas: 10,
      updatedReplicas: 10,
      readyReplicas: 10,
      availableReplicas: 10,
    };
    const done = progressing('True', 'NewReplicaSetAvailable', -60);
    const world = openWorld({ ...ten, minReadySeconds: 7 }, [old(10, { revision: 3 })], {
      status: { ...counts, conditions: [done] },
    });
    world.sync();
    expect(world.cluster.writes[0]?.body, 'what `#create` of the stub sends').toMatchObject({
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
    });
    expect(world.takeSteps()).toEqual(['the new one is created with size 3 revision 4']);
    const created = world.replicaSets().find((each) => imageOf(each) === 'v2');
    const hash = created?.metadata.labels?.['pod-template-hash'];
    const labels = { app: 'web', 'pod-template-hash': hash };
    expect(created, 'what `#create` of the stub makes').toMatchObject({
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
    expect(world.cluster.told, 'what people read').toEqual([
      {
        about: 'Deployment default/web',
        type: 'Normal',
        reason: 'ScalingReplicaSet',
        message: `Scaled up replica set web-${hash} from 0 to 3`,
      },
    ]);
  });

  it('without room the new one is created empty', () => {
    const world = openWorld({ replicas: 10, surge: 0 }, [old(10, { max: 10 })]);
    expect(world.step()).toEqual(['the new one is created with size 0 revision 2']);
    expect(world.cluster.told, 'nothing was scaled').toEqual([]);
  });

  it('another surge alone writes nothing: the sizes were written for the one before', () => {
    const sets = [old(8), young(5, { available: 0 })];
    const world = openWorld({ ...ten, surge: 2 }, sets);
    expect(world.step(), 'the sizes are right').toEqual([]);
  });

  it('after an undo an old ReplicaSet is the new one again, with the next revision', () => {
    const back = createReplicaSet('first', 0, { image: 'v2', revision: 1, desired: 10, max: 13 });
    const world = openWorld(ten, [
      back,
      createReplicaSet('second', 10, { desired: 10, max: 13, revision: 2, at: 5 }),
    ]);
    expect(world.step(), 'its revision').toEqual(['first gets size 0 revision 3']);
    expect(world.step(), 'its size').toEqual(['first gets size 3 revision 3']);
  });

  it('only ReplicaSets of this Deployment count', () => {
    const world = openWorld({ replicas: 2 });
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

  it('the status is written, and only when it differs', () => {
    const world = openWorld(ten, [old(8), young(5, { available: 4 })]);
    world.syncUntilStable();
    expect(world.status()).toMatchObject({ replicas: 13, updatedReplicas: 5 });
    world.cluster.takeWrites();
    world.sync();
    expect(world.cluster.writes, 'a sync that finds nothing new').toEqual([]);
  });

  it('a complete rollout deletes what the history need not keep', () => {
    const wish = { ...ten, revisionHistoryLimit: 1 };
    const olds = [1, 2, 3].map((revision) => createReplicaSet(`r${revision}`, 0, { revision }));
    const world = openWorld(wish, [...olds, young(10, { revision: 4 })]);
    world.syncUntilStable();
    expect(world.takeSteps().sort(), 'the last line').toEqual(['r1 is deleted', 'r2 is deleted']);
    expect(world.condition('Progressing')).toBe('True NewReplicaSetAvailable');
  });

  it('nothing is deleted before it is complete', () => {
    const wish = { ...ten, revisionHistoryLimit: 0 };
    const sets = [createReplicaSet('r1', 0, { revision: 1 }), young(10, { available: 9 })];
    const world = openWorld(wish, sets);
    world.syncUntilStable();
    expect(world.takeSteps()).toEqual([]);
  });

  it('a ReplicaSet that is gone already is as good as deleted', () => {
    const world = openWorld({ ...ten, revisionHistoryLimit: 0 }, [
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
    cluster.fail({ verb: 'delete', resource: 'replicasets', error: refusal });
    cluster.server.place(
      'replicasets',
      ownedByDeployment(createReplicaSet('r0', 0, { revision: 0 })),
    );
    expect(
      describeOutcome(() => world.sync()),
      'any other error comes out',
    ).toBe('500 InternalError');
  });

  it('a cache that lags doubles nothing: the second create has the same name', () => {
    const world = openWorld({ replicas: 4 });
    world.sync();
    world.takeSteps();
    expect(
      describeOutcome(() => world.syncWithStaleCache()),
      '409 of the second create',
    ).toBe('409 AlreadyExists');
    world.syncUntilStable();
    expect(world.sizes(), 'one ReplicaSet').toEqual({ v2: 4 });
  });

  it('a cache that lags overwrites nothing: the second update is of an old version', () => {
    const world = openWorld(ten, [old(8), young(3)]);
    world.sync();
    world.cluster.deliver('deployments');
    expect(
      describeOutcome(() => world.syncWithStaleCache()),
      '409 of the second update',
    ).toBe('409 Conflict');
    expect(world.sizes()).toEqual({ v1: 8, v2: 5 });
  });

  it('it looks again when the deadline has passed', () => {
    const wish = { ...ten, progressDeadlineSeconds: 30 };
    const broken = young(5, { available: 0 });
    const world = openWorld(wish, [old(8), broken], {
      status: { conditions: [progressing('True', 'ReplicaSetUpdated', -10)] },
    });
    world.sync();
    const result = world.sync();
    const rest = (result?.requeueAfterMs ?? 0) - 30_000;
    expect(rest, '30 s, and up to 1 s more').toBeGreaterThan(0);
    expect(rest, '30 s, and up to 1 s more').toBeLessThanOrEqual(1000);
    world.cluster.clock.advance(result?.requeueAfterMs ?? 0);
    expect(world.sync(), 'exceeded').toBeUndefined();
    expect(world.condition('Progressing')).toBe('False ProgressDeadlineExceeded');
  });

  it('it need not look again when all is done', () => {
    const world = openWorld(ten, [young(10)]);
    expect(world.sync(), 'NewReplicaSetAvailable').toBeUndefined();
  });

  it('whatever may matter puts the Deployment into the queue', () => {
    const world = openWorld({ replicas: 3, recreate: true }, [old(0), young(1, { available: 0 })], {
      withHandlers: true,
    });
    const { server } = world.cluster;
    const gone = { gracePeriodSeconds: 0 };
    const pods = ['p1', 'p2', 'p3'].map((name) => podOwnedBy(name, 'old', 'Running'));
    pods[1]!.metadata!.ownerReferences![0]!.uid = 'uid-of-an-earlier-one';
    const others = [podOwnedBy('lost', 'unknown', 'Running'), { metadata: { name: 'free' } }];
    for (const each of [...pods, ...others]) server.place('pods', each);
    const web = ['default/web'];
    expect(world.drainQueue(), 'the first lists').toEqual(web);
    world.edit((spec) => {
      spec.replicas = 4;
    });
    expect(world.drainQueue(), 'the Deployment has changed').toEqual(web);
    world.updateReplicaSetStatuses();
    expect(world.drainQueue(), 'its ReplicaSets have').toEqual(web);
    for (const name of ['p2', 'lost', 'free']) server.delete('pods', 'default', name, gone);
    expect(world.drainQueue(), 'Pods of others are gone').toEqual([]);
    server.delete('pods', 'default', 'p1', gone);
    expect(world.drainQueue(), 'a Pod of an old ReplicaSet is gone').toEqual(web);
    server.delete('pods', 'default', 'p3', gone);
    world.cluster.informer('pods').relist();
    expect(world.drainQueue(), 'another is, but nobody saw it go').toEqual(web);
    server.delete('replicasets', 'default', 'old');
    expect(world.drainQueue(), 'a ReplicaSet is gone').toEqual(web);
    server.delete('replicasets', 'default', 'young');
    world.cluster.informer('replicasets').relist();
    expect(world.drainQueue(), 'another is, but nobody saw it go').toEqual(web);
    server.place('replicasets', createReplicaSet('free', 1));
    expect(world.drainQueue(), 'one without an owner has come').toEqual([]);
  });

  it('a Deployment may be nothing but a name', () => {
    const world = openWorld(ten);
    world.cluster.server.place('deployments', { metadata: { name: 'bare' } });
    expect(world.step('default/bare')).toHaveLength(1);
    world.updateReplicaSetStatuses();
    expect(world.step('default/bare')).toEqual([]);
    expect(world.cluster.server.get('deployments', 'default', 'bare').status).toMatchObject({
      availableReplicas: 1,
    });
  });

  it('the deadline is that of the last progress, however often it syncs', () => {
    const wish = { ...ten, progressDeadlineSeconds: 30 };
    const world = openWorld(wish, [old(8), young(5, { available: 0 })]);
    world.syncUntilStable();
    const first = world.sync()?.requeueAfterMs;
    world.cluster.clock.advance(12_000);
    expect(world.sync()?.requeueAfterMs, '12 s later').toBe(first! - 12_000);
  });

  it('whether it is complete is counted now, and not read from the status before', () => {
    const all = { replicas: 10, updatedReplicas: 10, readyReplicas: 10, availableReplicas: 10 };
    const unused = createReplicaSet('r1', 0, { revision: 1 });
    const wish = { ...ten, revisionHistoryLimit: 0 };
    const status = { ...all, conditions: [progressing('True', 'NewReplicaSetAvailable')] };
    const before = openWorld(wish, [unused, young(10, { available: 9 })], { status });
    expect(before.step(), 'it was complete').toEqual([]);
    const now = openWorld(wish, [unused, young(10)], { status: { ...all, availableReplicas: 9 } });
    expect(now.step(), 'it is complete').toEqual(['r1 is deleted']);
  });

  it('what the client says to a status comes out, also if the Deployment was changed meanwhile', () => {
    const world = openWorld(ten, [old(8), young(5, { available: 4 })]);
    world.cluster.deliver();
    world.edit((spec) => {
      spec.minReadySeconds = 1;
    });
    expect(describeOutcome(() => world.syncWithStaleCache())).toBe('409 Conflict');
    world.cluster.fail({ verb: 'updateStatus', resource: 'deployments', error: refusal });
    expect(describeOutcome(() => world.sync())).toBe('500 InternalError');
  });

  it('of several owners of a ReplicaSet only the controller counts', () => {
    const reference = (name: string, controller: boolean) => ({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      name,
      uid: `uid-${name}`,
      controller,
    });
    const placeBoth = (...ownerReferences: ReturnType<typeof reference>[]) => {
      const world = openWorld(ten);
      const mine = ownedByDeployment(young(10));
      const metadata = { ...mine.metadata, ownerReferences };
      world.cluster.server.place('replicasets', { ...mine, metadata });
      return world.step();
    };
    expect(placeBoth(reference('other', false), reference('web', true)), 'its own').toEqual([]);
    expect(placeBoth(reference('web', false), reference('other', true)), 'of another').toEqual([
      'the new one is created with size 10 revision 1',
    ]);
  });

  it('a ReplicaSet can be called constructor', () => {
    const broken = young(5, { available: 0 });
    const strange = createReplicaSet('constructor', 8, { desired: 10, max: 13, revision: 1 });
    expect(openWorld(ten, [strange, broken]).step(), 'it keeps its size').toEqual([]);
  });
});

describe('out of turn', () => {
  const leaving = '2025-01-01T00:00:00Z';
  const { old, young } = setsFor(3, 3);

  it('a Deployment that is being deleted gets its status and nothing else', () => {
    const metadata = { name: 'web', namespace: 'default', deletionTimestamp: leaving };
    const world = openWorld({ replicas: 5 }, [old(3)], { metadata });
    expect(world.step()).toEqual([]);
    expect(world.status().replicas).toBe(3);
  });

  it('paused, nothing is rolled or created, but sizes follow', () => {
    const paused = { replicas: 3, surge: 0, paused: true };
    expect(openWorld(paused, [old(3)]).step(), 'no new ReplicaSet').toEqual([]);
    const both = [old(2), young(1)];
    expect(openWorld(paused, both).step(), 'no step on').toEqual([]);
    const larger = openWorld({ ...paused, replicas: 6 }, [
      ...both,
      createReplicaSet('empty', 0, { desired: 3, max: 3 }),
    ]);
    expect(larger.step().sort(), 'both doubled').toEqual([
      'old gets size 4 revision 1',
      'young gets size 2 revision 2',
    ]);
    expect(larger.sync()).toBeUndefined();
    expect(larger.condition('Progressing')).toBe('Unknown DeploymentPaused');
  });

  it('paused and then resumed, it goes on, and its deadline starts again', () => {
    const wish = { replicas: 3, surge: 1, unavailable: 0 };
    const stuck = progressing('Unknown', 'DeploymentPaused', -9999);
    const sets = [old(3, { max: 4 }), young(1, { max: 4, available: 0 })];
    const world = openWorld(wish, sets, { status: { conditions: [stuck] } });
    const result = world.sync();
    expect(world.condition('Progressing')).toBe('True ReplicaSetUpdated');
    expect(result?.requeueAfterMs).toBeGreaterThan(600_000);
  });

  it('another number of replicas is dealt with first, in the middle of a rollout', () => {
    const wish = { replicas: 6, surge: 0, unavailable: 1 };
    const world = openWorld(wish, [old(2), young(1)]);
    expect(world.step().sort()).toEqual([
      'old gets size 4 revision 1',
      'young gets size 2 revision 2',
    ]);
    const annotations = world.replicaSets().map(({ metadata }) => metadata.annotations);
    for (const each of annotations)
      expect(each, 'the annotations are those of now').toMatchObject({
        'deployment.kubernetes.io/desired-replicas': '6',
        'deployment.kubernetes.io/max-replicas': '6',
      });
    world.updateReplicaSetStatuses();
    expect(world.step(), 'then the rollout goes on').toEqual(['old gets size 3 revision 1']);
  });

  it('shares are measured by the surge for which the sizes were written', () => {
    const before = { desired: 10, max: 13 };
    const sets = [old(8, before), young(5, { ...before, available: 0 })];
    const world = openWorld({ replicas: 10, surge: 2, unavailable: 2 }, sets);
    expect(world.step(), 'the sizes are right').toEqual([]);
    world.edit((spec) => {
      spec.replicas = 20;
    });
    expect(world.step().sort(), '8 · 22 / 13 and 5 · 22 / 13').toEqual([
      'old gets size 14 revision 1',
      'young gets size 8 revision 2',
    ]);
  });

  it('one ReplicaSet alone that was meant for another number is enough', () => {
    const wish = { replicas: 4, surge: 0, unavailable: 1 };
    const done = { desired: 4, max: 4 };
    const world = openWorld(wish, [old(2, done), young(2, { desired: 3, max: 4 })]);
    world.sync();
    expect(world.takeSteps(), 'its annotations are written').toEqual([
      'young gets size 2 revision 2',
    ]);
    expect(world.step()).toEqual(['old gets size 1 revision 1']);
  });

  it('where resizing changes no size, it still writes for which number they are', () => {
    const world = openWorld({ ...three, replicas: 4 }, [old(2), young(1)]);
    expect(world.step().sort()).toEqual([
      'old gets size 2 revision 1',
      'young gets size 1 revision 2',
    ]);
    expect(world.step(), 'then Recreate goes on').toEqual(['old gets size 0 revision 1']);
  });

  it('it may be the new ReplicaSet that was meant for another number', () => {
    const sets = [old(2, { desired: 8, max: 4 }), young(2, { desired: 4, max: 4 })];
    expect(openWorld({ replicas: 8, surge: 0 }, sets).step().sort()).toEqual([
      'old gets size 4 revision 1',
      'young gets size 4 revision 2',
    ]);
  });

  it('the right size with another annotation is no endless resize', () => {
    const world = openWorld({ replicas: 3, surge: 1 }, [young(3, { desired: 5, max: 6 })]);
    expect(world.step(), 'its annotations').toEqual(['young gets size 3 revision 2']);
    expect(world.step(), 'once').toEqual([]);
  });

  it('empty ReplicaSets and those without the annotation are no reason to resize', () => {
    const wish = { replicas: 3, surge: 1, unavailable: 0 };
    const bare = createReplicaSet('old', 3);
    const world = openWorld(wish, [bare, young(0, { desired: 9, max: 9 })]);
    expect(world.step()).toEqual(['young gets size 1 revision 2']);
    for (const desired of ['some', 'x9', '9x'])
      expect(
        openWorld(wish, [createReplicaSet('old', 3, { desired })]).step(),
        'no number',
      ).toEqual(['the new one is created with size 1 revision 1']);
  });
});
