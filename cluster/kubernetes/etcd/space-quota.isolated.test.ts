// The expected behavior is that of etcd 3.4.23 with a small --quota-backend-bytes.
import { manualClock } from 'course/kit';
import { beforeEach, expect, it, vi } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';
import type { EtcdCluster } from './etcd-cluster.ts';
import { FakeDisk } from './testing/fake-disk.ts';

// Filling the real quota would take too long.
vi.mock('./space-quota.ts', async (original) => ({
  ...(await original<object>()),
  defaultQuotaBytes: 1_000_000,
}));

const noSpace = 'etcdserver: mvcc: database space exceeded';
const large = 'x'.repeat(400_000);
let disk: FakeDisk;
let etcd: EtcdCluster;

beforeEach(() => {
  disk = new FakeDisk();
  etcd = disk.start(manualClock());
  etcd.quota.bytes = 1_000_000;
});

function overwriteUntilFull(): void {
  for (let i = 0; i < 3; i++) etcd.put('a', large);
  expect(() => etcd.put('b', '')).toThrow(noSpace);
}

it('rejects puts and new leases during an alarm, but not reads, deletions or renewals', () => {
  const { id } = etcd.grant(0, 60);
  overwriteUntilFull();
  expect(() => etcd.grant(0, 60)).toThrow(noSpace);
  const put = { op: 'put', key: 'b', value: '' } as const;
  const get = { op: 'range', key: 'a' } as const;
  expect(() => etcd.txn({ compare: [], success: [get], failure: [put] })).toThrow(noSpace);
  const remove = { op: 'deleteRange', key: 'a' } as const;
  expect(etcd.txn({ compare: [], success: [remove], failure: [get] }).succeeded).toBe(true);
  expect(etcd.keepAlive(id).ttl).toBe(60);
});

it('accepts writes only after compacting, defragmenting every member and disarming', () => {
  const writeAfterDisarming = () => {
    etcd.quota.alarms.clear();
    etcd.put('b', '');
  };
  overwriteUntilFull();
  for (const id of [1, 2, 3]) etcd.defragment(id);
  expect(writeAfterDisarming).toThrow(noSpace);
  etcd.compact(etcd.head.revision);
  expect(writeAfterDisarming).toThrow(noSpace);
  for (const id of [1, 2]) etcd.defragment(id);
  expect(etcd.status.map(({ dbSize }) => dbSize)).toEqual([400_501, 400_501, 1_201_503]);
  expect(etcd.status[2]?.dbSizeInUse).toBe(400_501);
  expect(writeAfterDisarming).toThrow(noSpace);
  expect([...etcd.quota.alarms]).toEqual([3]);
  etcd.defragment(3);
  expect(() => etcd.put('b', '')).toThrow(noSpace);
  expect(writeAfterDisarming).not.toThrow();
});

it('a cluster that was saved while full opens, and recovers by deleting and restarting', async () => {
  const parts = await loadReferences();
  const url = '/api/v1/namespaces/default/configmaps';
  const create = () =>
    simulateCluster(parts, FakeMachine, disk).request('POST', url, { metadata: { name: 'a' } });
  for (const key of ['a', 'b', 'c']) etcd.put(key, large);
  disk.saveSnapshot(etcd);
  await expect(create()).rejects.toThrow(noSpace);
  etcd.deleteRange('a', { rangeEnd: 'c' });
  disk.saveLog(etcd);
  await expect(create()).resolves.toMatchObject({ metadata: { name: 'a' } });
});
