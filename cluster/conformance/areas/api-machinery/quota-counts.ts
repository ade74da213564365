import type { ResourceName } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import { makeReplicationController } from '../../replication-controllers.ts';
import { awaitUsed, createQuota } from './quotas.ts';

const suspect = 'apiserver/admission';
const deleting = { propagationPolicy: 'Background' };
const { spec: none } = makeReplicationController('web', 0, {
  containers: [{ name: 'main', image: 'nginx' }],
});

/** Resources of which a quota allows one more than there are, by what the tests call them. */
const counted: readonly (readonly [
  what: string,
  limit: string,
  resource: ResourceName,
  object: object,
])[] = [
  ['configMap', 'configmaps', 'configmaps', { data: { a: 'b' } }],
  ['secret', 'secrets', 'secrets', { data: { a: 'Yg==' } }],
  ['replication controller', 'replicationcontrollers', 'replicationcontrollers', { spec: none }],
  [
    'replica set',
    'count/replicasets.apps',
    'replicasets',
    { spec: { ...none, selector: { matchLabels: none!.selector } } },
  ],
];

/** The tests of test/e2e/apimachinery/resource_quota.go that count objects. */
export const quotaCountChecks: readonly ConformanceCheck[] = [
  ...counted.map(
    ([what, limit, resource, object]): ConformanceCheck => ({
      name: `ResourceQuota should create a ResourceQuota and capture the life of a ${what}.`,
      suspect,
      async look(cluster) {
        // A new namespace gets objects of its own.
        if (resource === 'configmaps') {
          const own = cluster.url('configmaps', 'kube-root-ca.crt');
          await cluster.eventually(async () => (await cluster.send('GET', own)).status, 200);
        }
        const before = (await cluster.get(cluster.url(resource))).items.length;
        await createQuota(cluster, 'all', { [limit]: `${before + 1}` });
        await awaitUsed(cluster, 'all', { [limit]: `${before}` });
        await cluster.create(resource, { metadata: { name: 'one' }, ...object });
        await awaitUsed(cluster, 'all', { [limit]: `${before + 1}` });
        const more = { body: { metadata: { name: 'two' }, ...object } };
        const { status } = await cluster.send('POST', cluster.url(resource), more);
        cluster.expect(status, 403);
        await cluster.request('DELETE', cluster.url(resource, 'one'), deleting);
        await awaitUsed(cluster, 'all', { [limit]: `${before}` });
      },
    }),
  ),
  {
    name: 'ResourceQuota should create a ResourceQuota and capture the life of a service.',
    suspect,
    async look(cluster) {
      await createQuota(cluster, 'all', { services: '10', 'services.nodeports': '1' });
      await awaitUsed(cluster, 'all', { services: '0', 'services.nodeports': '0' });
      const make = (type: string) => ({
        metadata: { name: type.toLowerCase() },
        spec: { type, ports: [{ port: 80 }] },
      });
      for (const type of ['ClusterIP', 'NodePort']) await cluster.create('services', make(type));
      const body = make('LoadBalancer');
      const { status } = await cluster.send('POST', cluster.url('services'), { body });
      cluster.expect(status, 403);
      await awaitUsed(cluster, 'all', { services: '2', 'services.nodeports': '1' });
      for (const name of ['clusterip', 'nodeport'])
        await cluster.request('DELETE', cluster.url('services', name));
      await awaitUsed(cluster, 'all', { services: '0', 'services.nodeports': '0' });
    },
  },
];
