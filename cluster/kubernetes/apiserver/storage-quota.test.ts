import { manualClock } from 'course/kit';
import { afterEach, expect, it, vi } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import { EtcdCluster } from '../etcd/etcd-cluster.ts';
import { createReferenceEtcd } from '../etcd/testing/reference-etcd.ts';
import { handleEtcdCall } from '../live/handle-etcd-call.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';

afterEach(() => vi.restoreAllMocks());

const configMaps = '/api/v1/namespaces/default/configmaps';
const deployments = '/apis/apps/v1/namespaces/default/deployments';

it('a full cluster rejects new objects but still allows scaling down and deleting', async () => {
  const cluster = simulateCluster(await loadReferences(), FakeMachine);
  const labels = { app: 'web' };
  const spec = { containers: [{ name: 'web', image: 'web' }] };
  await cluster.request('POST', deployments, {
    metadata: { name: 'web' },
    spec: {
      replicas: 3,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec },
    },
  });
  await cluster.request('POST', configMaps, { metadata: { name: 'a' } });
  await cluster.backend.advance(5);
  vi.spyOn(EtcdCluster.prototype, 'hasRoom', 'get').mockReturnValue(false);
  const countPods = async () => (await cluster.get('/api/v1/namespaces/default/pods')).items.length;
  await expect(cluster.request('POST', configMaps, { metadata: { name: 'b' } })).rejects.toThrow(
    'configmaps "b" is forbidden: the cluster is full and can\'t accept new objects',
  );
  const data = { a: 'x'.repeat(20_000) };
  await expect(cluster.request('PATCH', `${configMaps}/a`, { data })).rejects.toThrow(
    'the cluster is full',
  );
  await cluster.request('PATCH', `${configMaps}/a`, { data: { a: 'x' } });
  await cluster.request('PATCH', `${deployments}/web/scale`, { spec: { replicas: 1 } });
  await cluster.backend.advance(60);
  expect(await countPods()).toBe(1);
  await cluster.request('DELETE', `${deployments}/web`);
  await cluster.backend.advance(60);
  expect(await countPods()).toBe(0);
  expect(cluster.backend.failures).toEqual([]);
});

it('a full etcd rejects puts from direct clients but accepts deletes', () => {
  const etcd = createReferenceEtcd(manualClock());
  etcd.put('a', 'x');
  vi.spyOn(EtcdCluster.prototype, 'hasRoom', 'get').mockReturnValue(false);
  const send = (call: Parameters<typeof handleEtcdCall>[1]) => handleEtcdCall(etcd, call, () => {});
  expect(send({ call: 'put', key: 'b', value: 'x' })).toEqual({ refused: 'NoSpace' });
  expect(send({ call: 'deleteRange', key: 'a' })).toMatchObject({ value: { deleted: 1 } });
});
