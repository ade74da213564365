import type { ReplicaSet } from 'course/kit';
import { expect, it } from 'vitest';
import { WriteLog } from '#kubernetes-logic';
import { SmallCluster } from './small-cluster.ts';

const replicaSet = (replicas: number): ReplicaSet => ({
  metadata: { name: 'web' },
  spec: { replicas, selector: {} },
});

it('informers receive changes only when they are delivered', () => {
  const cluster = new SmallCluster();
  const informer = cluster.informer('replicasets');
  const received: string[] = [];
  informer.addEventHandler({
    onAdd: ({ metadata }) => received.push(`add ${metadata.name}`),
    onUpdate: (before, after) =>
      received.push(`update ${before.spec?.replicas} ${after.spec?.replicas}`),
    onDelete: () => received.push('delete'),
  });
  cluster.server.create('replicasets', replicaSet(1));
  cluster.server.update('replicasets', replicaSet(2));
  cluster.server.delete('replicasets', 'default', 'web');
  expect([received, informer.list()]).toEqual([[], []]);
  cluster.deliver();
  expect(received).toEqual(['add web', 'update 1 2', 'delete']);
});

it('WriteLog records its clients’ writes with the state before and after', () => {
  const { server } = new SmallCluster();
  const log = new WriteLog(server, () => server.revision);
  const client = log.clientOf('a controller');
  const created = client.create('replicasets', replicaSet(1));
  client.update('replicasets', created);
  server.update('replicasets', replicaSet(2));
  client.update('replicasets', replicaSet(3));
  client.delete('replicasets', 'default', 'web');
  const size = (object: unknown) => (object as ReplicaSet | undefined)?.spec?.replicas;
  expect(
    log.takeWrites().map(({ by, verb, key, before, after, revision }) => {
      return [by, verb, key, size(before), size(after), revision].join(' ');
    }),
  ).toEqual([
    'a controller create default/web  1 1',
    'a controller update default/web 2 3 3',
    'a controller delete default/web 3  4',
  ]);
  expect(log.takeWrites()).toEqual([]);
});

it('patching the scale subresource changes only the replica count', () => {
  const { server } = new SmallCluster();
  const created = server.create('replicasets', replicaSet(1));
  const patch = { metadata: { labels: { a: 'b' } }, spec: { replicas: 3, minReadySeconds: 9 } };
  const args = ['replicasets', 'default', 'web'] as const;
  const scaled = server.patch(...args, { type: 'merge', patch }, 'scale');
  expect(scaled.spec).toEqual({ ...created.spec, replicas: 3 });
  expect(scaled.metadata.labels).toBeUndefined();
  const stale = { metadata: { resourceVersion: created.metadata.resourceVersion } };
  expect(() => server.patch(...args, { type: 'merge', patch: stale }, 'scale')).toThrow();
});
