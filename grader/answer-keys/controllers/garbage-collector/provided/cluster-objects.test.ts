import { ApiError, ClusterObjects, type ConfigMap, type Informer, type Stored } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { FakeCluster } from '#suite';
import { createObject, parseOwner } from '../objects.ts';

let cluster: FakeCluster;
let objects: ClusterObjects;
let queue: ReturnType<FakeCluster['queue']>;
beforeEach(() => {
  cluster = new FakeCluster();
  queue = cluster.queue();
  const configmaps = cluster.informer('configmaps') as unknown as Informer;
  objects = new ClusterObjects({ client: cluster.client, queue, informers: { configmaps } });
});

const store = (object: ConfigMap) => {
  cluster.server.place('configmaps', object);
  cluster.deliver();
};
const get = (name: string) => objects.get(`u-${name}`) as Stored;

describe('ClusterObjects.takeChanges', () => {
  it('reports only the changes that affect garbage collection', () => {
    store(createObject('a'));
    expect(objects.takeChanges(), 'a new object without owners').toEqual([]);
    store({ ...createObject('a'), data: { x: 'y' } });
    expect(objects.takeChanges(), 'its data').toEqual([]);
    store(createObject('a', { owners: ['b'] }));
    expect(objects.takeChanges(), 'its owners').toEqual([{ uid: 'u-a', owners: ['u-b'] }]);
    store(createObject('a', { owners: ['!b'] }));
    expect(objects.takeChanges(), 'whether it blocks them').toHaveLength(1);
    expect([queue.get(), queue.get()]).toEqual(['u-a', undefined]);
  });

  it('reports a deletion that the watch missed', () => {
    store(createObject('a', { owners: ['b'] }));
    objects.takeChanges();
    cluster.server.delete('configmaps', 'default', 'a');
    cluster.informer('configmaps').relist();
    expect([objects.takeChanges(), get('a')]).toEqual([[{ uid: 'u-a', owners: [] }], undefined]);
  });

  it('reports two changes if an object was replaced by one with the same name', () => {
    store(createObject('a', { owners: ['b'] }));
    objects.takeChanges();
    cluster.server.delete('configmaps', 'default', 'a');
    const { metadata } = createObject('a', { owners: ['c'] });
    cluster.server.place('configmaps', { metadata: { ...metadata, uid: 'u-new' } });
    cluster.informer('configmaps').relist();
    expect(objects.takeChanges()).toEqual([
      { uid: 'u-a', owners: [] },
      { uid: 'u-new', owners: ['u-c'] },
    ]);
  });
});

describe('ClusterObjects writes', () => {
  it('fail if the object has changed since it was read', () => {
    store(createObject('a'));
    const stale = get('a');
    cluster.server.update('configmaps', { ...createObject('a'), data: { x: 'y' } });
    expect(() => objects.delete(stale)).toThrow(ApiError);
    expect(() => objects.setOwners(stale, [parseOwner('b')])).toThrow(ApiError);
  });

  it('succeed if the object is already gone', () => {
    store(createObject('a', { finalizers: ['x/y'] }));
    const stale = get('a');
    cluster.server.update('configmaps', createObject('a'));
    cluster.server.delete('configmaps', 'default', 'a');
    objects.delete(stale);
    objects.release(stale, 'x/y');
    cluster.deliver();
    objects.delete(stale);
    expect(cluster.writes.map(({ refused }) => refused)).toEqual([404, 404]);
  });
});

describe.each<[string, () => Stored]>([
  ['get', () => get('a')],
  ['findOwner', () => objects.findOwner(parseOwner('a'), get('a')) as Stored],
])('an object from ClusterObjects.%s', (_, read) => {
  beforeEach(() => {
    store(createObject('a', { owners: ['!b'], finalizers: ['x/y'] }));
    objects.takeChanges();
  });

  it('can be modified and written back without hiding the change', () => {
    const references = read().metadata.ownerReferences!;
    references[0]!.blockOwnerDeletion = false;
    objects.setOwners(read(), references);
    cluster.deliver();
    expect(objects.takeChanges()).toHaveLength(1);
  });

  it('is the same during a sync, and fresh in the next one', () => {
    expect(read()).toBe(get('a'));
    read().metadata.finalizers!.pop();
    objects.takeChanges();
    expect(read().metadata.finalizers).toEqual(['x/y']);
  });
});
