import type { ResourceName } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import { makeReplicationController, makeWorkload } from '../../workloads.ts';
import { createQuota, waitForQuotaUsage } from './quotas.ts';

const suspect = 'apiserver/admission';
const deleteOptions = { propagationPolicy: 'Background' };
const { spec: controllerSpec } = makeReplicationController('web', 0);
const { spec: replicaSetSpec } = makeWorkload('web', { replicas: 0 });

/**
 * The resources to test, labeled as in upstream's test names. Each gets a quota that allows one
 * more object than already exists.
 */
const countedResources: readonly (readonly [
  label: string,
  quotaKey: string,
  resource: ResourceName,
  object: object,
])[] = [
  ['configMap', 'configmaps', 'configmaps', { data: { a: 'b' } }],
  ['secret', 'secrets', 'secrets', { data: { a: 'Yg==' } }],
  [
    'replication controller',
    'replicationcontrollers',
    'replicationcontrollers',
    { spec: controllerSpec },
  ],
  ['replica set', 'count/replicasets.apps', 'replicasets', { spec: replicaSetSpec }],
];

/** Checks for quotas on object counts. Upstream: test/e2e/apimachinery/resource_quota.go. */
export const quotaCountChecks: readonly ConformanceCheck[] = [
  ...countedResources.map(
    ([label, quotaKey, resource, object]): ConformanceCheck => ({
      name: `ResourceQuota should create a ResourceQuota and capture the life of a ${label}.`,
      suspect,
      async run(cluster) {
        // Every new namespace gets this ConfigMap, so wait for it before counting.
        if (resource === 'configmaps')
          await cluster.waitForStatusCode(cluster.url('configmaps', 'kube-root-ca.crt'), 200);
        const initialCount = (await cluster.list(resource)).length;
        await createQuota(cluster, 'all', { [quotaKey]: `${initialCount + 1}` });
        await waitForQuotaUsage(cluster, 'all', { [quotaKey]: `${initialCount}` });
        await cluster.create(resource, { metadata: { name: 'one' }, ...object });
        await waitForQuotaUsage(cluster, 'all', { [quotaKey]: `${initialCount + 1}` });
        const overQuota = { body: { metadata: { name: 'two' }, ...object } };
        const { status } = await cluster.send('POST', cluster.url(resource), overQuota);
        cluster.expect(status, 403);
        await cluster.request('DELETE', cluster.url(resource, 'one'), deleteOptions);
        await waitForQuotaUsage(cluster, 'all', { [quotaKey]: `${initialCount}` });
      },
    }),
  ),
  {
    name: 'ResourceQuota should create a ResourceQuota and capture the life of a service.',
    suspect,
    async run(cluster) {
      await createQuota(cluster, 'all', { services: '10', 'services.nodeports': '1' });
      await waitForQuotaUsage(cluster, 'all', { services: '0', 'services.nodeports': '0' });
      const makeService = (type: string) => ({
        metadata: { name: type.toLowerCase() },
        spec: { type, ports: [{ port: 80 }] },
      });
      for (const type of ['ClusterIP', 'NodePort'])
        await cluster.create('services', makeService(type));
      const body = makeService('LoadBalancer');
      const { status } = await cluster.send('POST', cluster.url('services'), { body });
      cluster.expect(status, 403);
      await waitForQuotaUsage(cluster, 'all', { services: '2', 'services.nodeports': '1' });
      for (const name of ['clusterip', 'nodeport'])
        await cluster.request('DELETE', cluster.url('services', name));
      await waitForQuotaUsage(cluster, 'all', { services: '0', 'services.nodeports': '0' });
    },
  },
];
