import { manualClock } from 'course/kit';
import { afterEach, expect, it, vi } from 'vitest';
import { EtcdCluster } from '../../etcd/etcd-cluster.ts';
import { newEtcd } from '../../etcd/testing/reference-etcd.ts';
import { answerEtcdCall } from '../../live/answer-etcd-call.ts';
import { PaperCluster } from '../../testing/paper-cluster.ts';
import { loadReferences } from '../../testing/references.ts';

afterEach(() => vi.restoreAllMocks());

const configMaps = '/api/v1/namespaces/default/configmaps';
const deployments = '/apis/apps/v1/namespaces/default/deployments';

it('a full cluster takes nothing new, and can still be emptied', async () => {
  const cluster = new PaperCluster(await loadReferences(), 500);
  const labels = { app: 'web' };
  const spec = { containers: [{ name: 'web', image: 'web' }] };
  cluster.ask('POST', deployments, {
    metadata: { name: 'web' },
    spec: {
      replicas: 3,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec },
    },
  });
  cluster.ask('POST', configMaps, { metadata: { name: 'a' } });
  cluster.pass(5);
  vi.spyOn(EtcdCluster.prototype, 'hasRoom', 'get').mockReturnValue(false);
  const pods = () => cluster.ask('GET', '/api/v1/namespaces/default/pods').items.length;
  expect(() => cluster.ask('POST', configMaps, { metadata: { name: 'b' } })).toThrow(
    'configmaps "b" is forbidden: the cluster is full and takes no new objects',
  );
  const data = { a: 'x'.repeat(20_000) };
  expect(() => cluster.ask('PATCH', `${configMaps}/a`, { data })).toThrow('the cluster is full');
  cluster.ask('PATCH', `${configMaps}/a`, { data: { a: 'x' } });
  cluster.ask('PATCH', `${deployments}/web/scale`, { spec: { replicas: 1 } });
  cluster.pass(60);
  expect(pods()).toBe(1);
  cluster.ask('DELETE', `${deployments}/web`);
  cluster.pass(60);
  expect(pods()).toBe(0);
  expect(cluster.faults).toEqual([]);
});

it('a full etcd takes only deletions from its own clients', () => {
  const etcd = newEtcd(manualClock());
  etcd.put('a', 'x');
  vi.spyOn(EtcdCluster.prototype, 'hasRoom', 'get').mockReturnValue(false);
  const ask = (call: Parameters<typeof answerEtcdCall>[1]) => answerEtcdCall(etcd, call, () => {});
  expect(ask({ call: 'put', key: 'b', value: 'x' })).toEqual({ refused: 'NoSpace' });
  expect(ask({ call: 'deleteRange', key: 'a' })).toMatchObject({ value: { deleted: 1 } });
});
