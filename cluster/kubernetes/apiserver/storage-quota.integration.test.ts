import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import type { EtcdCall } from '../live/etcd-call.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';

const configMaps = '/api/v1/namespaces/default/configmaps';
const pods = '/api/v1/namespaces/default/pods';
const noSpace = 'etcdserver: mvcc: database space exceeded';
const containers = [{ name: 'web', image: 'web' }];

const parts = await loadReferences();
let cluster: ReturnType<typeof simulateCluster<FakeMachine>>;

async function callEtcd(call: EtcdCall) {
  const { etcd } = await cluster.backend.callCore({ etcd: call }, 'etcd');
  if (!('value' in etcd)) throw new Error(JSON.stringify(etcd));
  return etcd;
}

beforeEach(async () => {
  cluster = simulateCluster(parts, FakeMachine);
  await cluster.backend.callCore({ deed: { do: 'shrink', etcdQuotaBytes: 900_000 } }, 'done');
  await cluster.request('POST', pods, { metadata: { name: 'web' }, spec: { containers } });
  await cluster.backend.advance(5);
  const data = { a: 'x'.repeat(900_000) };
  await cluster.request('POST', configMaps, { metadata: { name: 'large' }, data });
});

it('a full etcd fails every request that stores something, even deleting a Pod', async () => {
  const small = { metadata: { name: 'small' } };
  await expect(cluster.request('POST', configMaps, small)).rejects.toThrow(noSpace);
  const patch = { data: { a: '' } };
  await expect(cluster.request('PATCH', `${configMaps}/large`, patch)).rejects.toThrow(noSpace);
  await expect(cluster.request('DELETE', `${pods}/web`)).rejects.toThrow(noSpace);
  await cluster.request('DELETE', `${pods}/web?gracePeriodSeconds=0`);
  await cluster.request('DELETE', `${configMaps}/large`);
  expect((await cluster.get(pods)).items).toEqual([]);
});

it('no component is blamed for a long alarm, and the cluster works again right after it', async () => {
  await cluster.backend.advance(400);
  await cluster.request('DELETE', `${configMaps}/large`);
  const { revision, value: alarms } = await callEtcd({ call: 'alarms' });
  expect(alarms).toEqual([1, 2, 3]);
  await callEtcd({ call: 'compact', revision });
  for (const call of ['defragment', 'disarm'] as const) {
    for (const member of [1, 2, 3]) await callEtcd({ call, member });
  }
  await cluster.request('POST', pods, { metadata: { name: 'new' }, spec: { containers } });
  await cluster.backend.advance(6);
  for (const name of ['web', 'new'])
    expect((await cluster.get(`${pods}/${name}`)).status.conditions).toContainEqual(
      expect.objectContaining({ type: 'Ready', status: 'True' }),
    );
  expect(cluster.backend.failures).toEqual([]);
});
