import { verifyApiOperations } from '../../../api-operations.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';

/** Upstream: test/e2e/node/node_lifecycle.go and test/e2e/common/node/lease.go. */
export const nodeChecks: readonly ConformanceCheck[] = [
  {
    name: 'Node Lifecycle should run through the lifecycle of a node',
    suspect: 'apiserver/registry',
    // The DaemonSets of other checks would put Pods on the new node.
    serial: true,
    async run(cluster) {
      const name = cluster.namespace;
      const ready = { type: 'Ready', status: 'True', reason: 'Check', message: 'Set by a check' };
      const node = { spec: { unschedulable: true }, status: { conditions: [ready] } };
      const created = await cluster.create('nodes', { metadata: { name }, ...node });
      cluster.expect(created.metadata.name, name);
      const url = cluster.url('nodes', name);
      await cluster.request('PATCH', url, { metadata: { labels: { [name]: 'patched' } } });
      cluster.expect((await cluster.list('nodes', `${name}=patched`)).length, 1);
      const updated = await cluster.update(url, ({ metadata }) => {
        metadata.labels[name] = 'updated';
      });
      cluster.expect(updated.metadata.labels[name], 'updated');
      await cluster.request('DELETE', url);
      await cluster.waitForStatusCode(url, 404);
    },
  },
  {
    name: 'Lease lease API should be available',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const spec = {
        holderIdentity: 'holder',
        leaseDurationSeconds: 30,
        acquireTime: '2026-01-01T00:00:00.000000Z',
        renewTime: '2026-01-01T00:00:05.000000Z',
        leaseTransitions: 0,
      };
      const created = await cluster.create('leases', { metadata: { name: 'lock' }, spec });
      const url = cluster.url('leases', 'lock');
      cluster.expect((await cluster.get(url)).spec, spec);
      const next = { ...spec, holderIdentity: 'next', leaseTransitions: 1 };
      await cluster.request('PUT', url, { ...created, spec: next });
      cluster.expect((await cluster.get(url)).spec, next);
      await cluster.request('PATCH', url, { spec: { leaseDurationSeconds: 60 } });
      cluster.expect((await cluster.get(url)).spec, { ...next, leaseDurationSeconds: 60 });
      await verifyApiOperations(cluster, { url: cluster.url('leases'), build: () => ({ spec }) });
    },
  },
];
