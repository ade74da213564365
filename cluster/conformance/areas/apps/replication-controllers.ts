import type { ConformanceCheck } from '../../conformance-check.ts';
import { makeReplicationController, verifyScale, waitForReadyPods } from '../../workloads.ts';
import { verifyAdoption, verifyRelease, verifyServing } from './replicas.ts';

const resource = 'replicationcontrollers';

/** Upstream: test/e2e/apps/rc.go. */
export const replicationControllerChecks: readonly ConformanceCheck[] = [
  {
    name: 'ReplicationController should serve a basic image on each replica with a public image',
    run: (cluster) => verifyServing(cluster, resource),
  },
  {
    name: 'ReplicationController should adopt matching pods on creation',
    run: (cluster) => verifyAdoption(cluster, resource),
  },
  {
    name: 'ReplicationController should release no longer matching pods',
    async run(cluster) {
      await cluster.create(resource, makeReplicationController('web', 1));
      await waitForReadyPods(cluster, 'web', 1);
      await verifyRelease(cluster);
    },
  },
  {
    name: 'ReplicationController should get and update a ReplicationController scale',
    async run(cluster) {
      await cluster.create(resource, makeReplicationController('web', 1));
      await waitForReadyPods(cluster, 'web', 1);
      await verifyScale(cluster, cluster.url(resource, 'web'));
      await waitForReadyPods(cluster, 'web', 3);
    },
  },
  {
    name: 'ReplicationController should surface a failure condition on a common issue like exceeded quota',
    async run(cluster) {
      await cluster.create('resourcequotas', {
        metadata: { name: 'two' },
        spec: { hard: { pods: '2' } },
      });
      const quotaUrl = cluster.url('resourcequotas', 'two');
      await cluster.eventually(async () => (await cluster.get(quotaUrl)).status?.hard?.pods, '2');
      await cluster.create(resource, makeReplicationController('web', 3));
      const url = cluster.url(resource, 'web');
      const countFailures = async () => {
        const { conditions = [] } = (await cluster.get(url)).status ?? {};
        return conditions.filter(({ type }: { type: string }) => type === 'ReplicaFailure').length;
      };
      await cluster.eventually(countFailures, 1);
      await cluster.update(url, ({ spec }) => {
        spec.replicas = 2;
      });
      await cluster.eventually(countFailures, 0);
    },
  },
  {
    name: 'ReplicationController should test the lifecycle of a ReplicationController',
    async run(cluster) {
      const url = cluster.url(resource, 'web');
      const events = await cluster.watch(cluster.url(resource));
      const { metadata, spec } = makeReplicationController('web', 1);
      const labels = { life: cluster.namespace };
      await cluster.create(resource, { metadata: { ...metadata, labels }, spec });
      await cluster.eventually(async () => (await cluster.get(url)).status.readyReplicas, 1);
      const patched = await cluster.request('PATCH', url, {
        metadata: { labels: { rc: 'patched' } },
      });
      cluster.expect(patched.metadata.labels, { ...labels, rc: 'patched' });
      const noneReady = { status: { readyReplicas: 0, availableReplicas: 0 } };
      const { status } = await cluster.request('PATCH', `${url}/status`, noneReady);
      cluster.expect(status.readyReplicas ?? 0, 0);
      await cluster.eventually(async () => (await cluster.get(url)).status.readyReplicas, 1);
      await cluster.request('PATCH', `${url}/scale`, { spec: { replicas: 2 } });
      await cluster.eventually(async () => (await cluster.get(url)).status.readyReplicas, 2);
      const selector = `labelSelector=life%3D${cluster.namespace}`;
      cluster.expect((await cluster.get(`/api/v1/${resource}?${selector}`)).items.length, 1);
      await cluster.request('DELETE', `${cluster.url(resource)}?${selector}`);
      await cluster.eventually(() => events.at(-1)?.type, 'DELETED');
      cluster.expect(events[0]?.type, 'ADDED');
    },
  },
];
