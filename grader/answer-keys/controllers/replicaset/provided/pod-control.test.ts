import type { OwnerReference, ReplicaSet } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  createReplicaSet,
  hoursAgo,
  nameOf,
  ownedPod,
  owner,
  secondsAgo,
  serverError,
  unexpectedError,
  webOwner,
} from '../objects.ts';
import { createReferenceWorld } from './reference-world.ts';

describe('creating and deleting Pods', () => {
  it("creates a Pod from the template, in the ReplicaSet's namespace and owned by it", () => {
    const metadata = {
      labels: { app: 'web', tier: 'front' },
      annotations: { note: 'yes' },
      finalizers: ['example.org/f'],
    };
    const spec = { containers: [{ name: 'c', image: 'i' }] };
    const world = createReferenceWorld({
      replicaSets: [
        createReplicaSet(1, {
          metadata: { namespace: 'shop' },
          spec: { template: { metadata, spec } },
        }),
      ],
    });
    world.sync('shop/web');
    const [created] = world.pods();
    expect(created).toMatchObject({ metadata: { ...metadata, namespace: 'shop' }, spec });
    expect(created?.metadata.generateName).toBe('web-');
    expect(created?.metadata.ownerReferences).toEqual([webOwner]);
  });

  it("doesn't create Pods while the ReplicaSet is being deleted", () => {
    const metadata = { deletionTimestamp: secondsAgo(1), finalizers: ['x'] };
    const world = createReferenceWorld({ replicaSets: [createReplicaSet(2, { metadata })] });
    world.sync();
    world.expect(world.takeWrites()).toEqual([]);
  });

  it("rethrows a create error that isn't an ApiError", () => {
    const world = createReferenceWorld({ replicaSets: [createReplicaSet(1)] });
    world.fail({ verb: 'create', resource: 'pods', error: unexpectedError });
    expect(() => world.sync()).toThrow('a bug');
  });

  it("rethrows a delete error that isn't an ApiError", () => {
    const world = createReferenceWorld({
      replicaSets: [createReplicaSet(0)],
      pods: [ownedPod('a')],
    });
    world.fail({ verb: 'delete', resource: 'pods', error: unexpectedError });
    expect(() => world.sync()).toThrow('a bug');
  });

  it('records an event for each Pod it creates or deletes', () => {
    const world = createReferenceWorld({ replicaSets: [createReplicaSet(2)] });
    world.sync();
    const names = world.pods().map(nameOf);
    const scalingDown = createReferenceWorld({
      replicaSets: [createReplicaSet(0)],
      pods: [ownedPod('a')],
    });
    scalingDown.sync();
    expect([...world.cluster.told, ...scalingDown.cluster.told]).toEqual([
      ...names.map((name) => expectedEvent('Normal', 'SuccessfulCreate', `Created pod: ${name}`)),
      expectedEvent('Normal', 'SuccessfulDelete', 'Deleted pod: a'),
    ]);
  });

  it('records a warning for each rejected request, unless the Pod is already gone', () => {
    const world = createReferenceWorld({ replicaSets: [createReplicaSet(1)] });
    world.fail({ verb: 'create', resource: 'pods', error: serverError });
    world.expect(world.syncThrows()).toBe(true);
    const scalingDown = createReferenceWorld({
      replicaSets: [createReplicaSet(0)],
      pods: [ownedPod('a')],
    });
    scalingDown.fail({ verb: 'delete', resource: 'pods', error: serverError });
    scalingDown.expect(scalingDown.syncThrows()).toBe(true);
    const gone = createReferenceWorld({
      replicaSets: [createReplicaSet(0)],
      pods: [ownedPod('a')],
    });
    gone.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    gone.sync();
    expect([...world.cluster.told, ...scalingDown.cluster.told, ...gone.cluster.told]).toEqual([
      expectedEvent('Warning', 'FailedCreate', 'Error creating: etcd is away'),
      expectedEvent('Warning', 'FailedDelete', 'Error deleting: etcd is away'),
    ]);
  });

  const expectedEvent = (type: string, reason: string, message: string) => ({
    about: 'ReplicaSet default/web',
    type,
    reason,
    message,
  });

  it("counts the Pods of the same Deployment's other ReplicaSets toward a node's crowding", () => {
    const set = (name: string, ownerReferences: OwnerReference[]): ReplicaSet => ({
      metadata: { name, uid: `u-${name}`, ownerReferences },
      spec: { selector: { matchLabels: { app: name } } },
    });
    const podsOf = (app: string, node: string) =>
      [1, 2, 3].map((i) =>
        ownedPod(`${app}${i}`, { labels: { app }, owner: owner(`u-${app}`, app), node }),
      );
    const deployment = [owner('u-deploy', 'web', 'Deployment')];
    const replicaSets = [
      set('old', deployment),
      set('other', [owner('u-else', 'else', 'Deployment')]),
      set('bare', []),
    ];
    const pods = [
      ownedPod('a', { created: hoursAgo(1) }),
      ownedPod('b', { created: hoursAgo(99), node: 'n2' }),
      ...podsOf('old', 'n2'),
      ...podsOf('other', 'n1'),
      ...podsOf('bare', 'n1'),
    ];
    const ownedWeb = createReplicaSet(1, { metadata: { ownerReferences: deployment } });
    const world = createReferenceWorld({ replicaSets: [ownedWeb, ...replicaSets], pods });
    world.sync();
    world
      .expect(world.takeWrites(), 'old is the only sibling of web')
      .toEqual(['delete default/b']);
    const crowd = podsOf('bare', 'n2');
    const fewerPods = [...pods.slice(0, 2), ...crowd];
    const standalone = createReferenceWorld({
      replicaSets: [createReplicaSet(1), set('bare', [])],
      pods: fewerPods,
    });
    standalone.sync();
    standalone
      .expect(standalone.takeWrites(), 'Without a controller web has no siblings')
      .toEqual(['delete default/a']);
  });
});
