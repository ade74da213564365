import type { Endpoints, Stored } from 'course/kit';
import { nameOf } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { startPod } from '../../pods.ts';
import { createService, makeNetexecPod } from './services.ts';

const suspect = 'proxy/endpointslice-controller';

/** Lists the endpoints of the Service `web` as Pod name and port, such as `one 100`. */
async function listPodPorts(cluster: ConformanceClient): Promise<string[]> {
  const { status, body } = await cluster.send('GET', cluster.url('endpoints', 'web'));
  if (status !== 200) return ['no endpoints'];
  return ((body as Endpoints).subsets ?? [])
    .flatMap(({ addresses = [], ports = [] }) =>
      addresses.flatMap(({ targetRef }) => ports.map(({ port }) => `${targetRef?.name} ${port}`)),
    )
    .sort();
}

/** Upstream: test/e2e/network/service.go, service_latency.go. */
export const serviceObjectChecks: readonly ConformanceCheck[] = [
  ...[
    { test: 'Services should serve a basic endpoint from pods', ports: [80] },
    { test: 'Services should serve multiport endpoints from pods', ports: [80, 81] },
  ].map(({ test, ports }) => ({
    name: test,
    suspect: 'proxy/endpointslice-controller' as const,
    async run(cluster: ConformanceClient) {
      const lastPort = ports.at(-1)!;
      await createService(cluster, {
        ports: ports.map((port) => ({ name: `port-${port}`, port, targetPort: `main-${port}` })),
      });
      await cluster.eventually(() => listPodPorts(cluster), []);
      const startServer = (name: string, port: number) => {
        const namedPort = { name: `main-${port}`, containerPort: 20 + port };
        return startPod(cluster, makeNetexecPod(name, 'web', [namedPort]));
      };
      await startServer('one', 80);
      await cluster.eventually(() => listPodPorts(cluster), ['one 100']);
      await startServer('two', lastPort);
      await cluster.eventually(() => listPodPorts(cluster), ['one 100', `two ${20 + lastPort}`]);
      const deletePod = (name: string) =>
        cluster.request('DELETE', cluster.url('pods', name), { gracePeriodSeconds: 0 });
      await deletePod('one');
      await cluster.eventually(() => listPodPorts(cluster), [`two ${20 + lastPort}`]);
      await deletePod('two');
      await cluster.eventually(() => listPodPorts(cluster), []);
    },
  })),
  {
    name: 'Service endpoints latency should not be very high',
    suspect,
    async run(cluster) {
      await startPod(cluster, makeNetexecPod('one'));
      const events = await cluster.watch(cluster.url('endpoints'));
      const serviceNames = Array.from({ length: 20 }, (_, i) => `web-${i}`);
      const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
      for (const name of serviceNames)
        await cluster.create('services', { metadata: { name }, spec });
      const hasEndpoints = (name: string) =>
        events.some(({ object }) => object.metadata.name === name && object.subsets?.length > 0);
      await cluster.eventually(() => serviceNames.filter((name) => !hasEndpoints(name)), [], 20);
    },
  },
  {
    name: 'Services should find a service from listing all namespaces',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const { items } = await cluster.get('/api/v1/services');
      const isKubernetesService = ({ metadata }: Stored) =>
        metadata.name === 'kubernetes' && metadata.namespace === 'default';
      cluster.expect(items.some(isKubernetesService), true);
    },
  },
  {
    name: 'Services should delete a collection of services',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = cluster.url('services');
      for (const [name, kind] of [
        ['a', 'some'],
        ['b', 'some'],
        ['c', 'other'],
      ])
        await cluster.create('services', {
          metadata: { name, labels: { kind } },
          spec: { ports: [{ port: 80 }] },
        });
      await cluster.request('DELETE', `${url}?labelSelector=kind%3Dsome`);
      const serviceNames = async () => (await cluster.list('services')).map(nameOf);
      await cluster.eventually(serviceNames, ['c']);
    },
  },
  {
    name: 'Services should complete a service status lifecycle',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = cluster.url('services', 'web');
      const events = await cluster.watch(cluster.url('services'));
      await createService(cluster, { type: 'LoadBalancer' });
      const status = { loadBalancer: { ingress: [{ ip: '203.0.113.1', ipMode: 'VIP' }] } };
      const patched = await cluster.request('PATCH', `${url}/status`, {
        metadata: { annotations: { patchedstatus: 'true' } },
        status,
      });
      cluster.expect(patched.metadata.annotations?.patchedstatus, 'true');
      cluster.expect(patched.status.loadBalancer, status.loadBalancer);
      const condition = { type: 'StatusUpdate', status: 'True', reason: 'E2E', message: 'a test' };
      const lastTransitionTime = '2026-12-24T12:00:00Z';
      const conditions = [{ ...condition, lastTransitionTime }];
      const updated = await cluster.request('PATCH', `${url}/status`, { status: { conditions } });
      cluster.expect(updated.status.conditions, conditions);
      const labels = { service: 'patched' };
      cluster.expect(
        (await cluster.request('PATCH', url, { metadata: { labels } })).metadata.labels,
        labels,
      );
      await cluster.request('DELETE', url);
      await cluster.eventually(() => events.at(-1)?.type, 'DELETED');
    },
  },
];
