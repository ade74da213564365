import { ApiError, ClusterObjects, type ConfigMap, type Informer, type Stored } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { FakeCluster } from '#suite';
import { makeObject, refer } from '../objects.ts';

let cluster: FakeCluster;
let objects: ClusterObjects;
let queue: ReturnType<FakeCluster['queue']>;
beforeEach(() => {
  cluster = new FakeCluster();
  queue = cluster.queue();
  const configmaps = cluster.informer('configmaps') as unknown as Informer;
  objects = new ClusterObjects({ client: cluster.client, queue, informers: { configmaps } });
});

const place = (object: ConfigMap) => {
  cluster.server.place('configmaps', object);
  cluster.deliver();
};
const get = (name: string) => objects.get(`u-${name}`) as Stored;

describe('changes', () => {
  it('are told if they decide about the end of an object, and only then', () => {
    place(makeObject('a'));
    expect(objects.takeChanges(), 'a new object without owners').toEqual([]);
    place({ ...makeObject('a'), data: { x: 'y' } });
    expect(objects.takeChanges(), 'its data').toEqual([]);
    place(makeObject('a', { owners: ['b'] }));
    expect(objects.takeChanges(), 'its owners').toEqual([{ uid: 'u-a', owners: ['u-b'] }]);
    place(makeObject('a', { owners: ['!b'] }));
    expect(objects.takeChanges(), 'whether it blocks them').toHaveLength(1);
    expect([queue.get(), queue.get()]).toEqual(['u-a', undefined]);
  });

  it('are told of an object whose end the cache has missed', () => {
    place(makeObject('a', { owners: ['b'] }));
    objects.takeChanges();
    cluster.server.delete('configmaps', 'default', 'a');
    cluster.informer('configmaps').relist();
    expect([objects.takeChanges(), get('a')]).toEqual([[{ uid: 'u-a', owners: [] }], undefined]);
  });

  it('are two if another object has taken the name meanwhile', () => {
    place(makeObject('a', { owners: ['b'] }));
    objects.takeChanges();
    cluster.server.delete('configmaps', 'default', 'a');
    const { metadata } = makeObject('a', { owners: ['c'] });
    cluster.server.place('configmaps', { metadata: { ...metadata, uid: 'u-new' } });
    cluster.informer('configmaps').relist();
    expect(objects.takeChanges()).toEqual([
      { uid: 'u-a', owners: [] },
      { uid: 'u-new', owners: ['u-c'] },
    ]);
  });
});

describe('writes', () => {
  it('are only carried out if the object is still the same', () => {
    place(makeObject('a'));
    const old = get('a');
    cluster.server.update('configmaps', { ...makeObject('a'), data: { x: 'y' } });
    expect(() => objects.delete(old)).toThrow(ApiError);
    expect(() => objects.setOwners(old, [refer('b')])).toThrow(ApiError);
  });

  it('are done if the object is already gone', () => {
    place(makeObject('a', { finalizers: ['x/y'] }));
    const old = get('a');
    cluster.server.update('configmaps', makeObject('a'));
    cluster.server.delete('configmaps', 'default', 'a');
    objects.delete(old);
    objects.release(old, 'x/y');
    cluster.deliver();
    objects.delete(old);
    expect(cluster.writes.map(({ refused }) => refused)).toEqual([404, 404]);
  });
});
