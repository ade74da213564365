import type { Endpoints } from 'course/kit';
import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { startPod } from '../../pods.ts';
import { createService, makeNetexecPod } from './services.ts';

const suspect = 'proxy/endpointslice-controller';
const webSliceLabel = 'kubernetes.io/service-name=web';

/**
 * Lists the endpoints of the Service `web` from its EndpointSlices, in the form `127.244.1.2:80`.
 */
async function listSliceEndpoints(cluster: ConformanceClient): Promise<string[]> {
  return (await cluster.list('endpointslices', webSliceLabel))
    .flatMap(({ endpoints, ports = [] }) =>
      endpoints.flatMap(({ addresses }) =>
        addresses.flatMap((address) => ports.map(({ port }) => `${address}:${port}`)),
      ),
    )
    .sort();
}

/** Lists a Service's endpoints from its Endpoints object, in the form `127.244.1.2:80`. */
async function listEndpoints(cluster: ConformanceClient, name = 'web'): Promise<string[]> {
  const { subsets = [] }: Endpoints = await cluster.get(cluster.url('endpoints', name));
  return subsets
    .flatMap(({ addresses = [], ports = [] }) =>
      addresses.flatMap(({ ip }) => ports.map(({ port }) => `${ip}:${port}`)),
    )
    .sort();
}

/** Upstream: test/e2e/network/endpointslice.go, endpointslicemirroring.go, endpoints.go. */
export const endpointChecks: readonly ConformanceCheck[] = [
  {
    name: 'EndpointSlice should create and delete Endpoints and EndpointSlices for a Service with a selector specified',
    suspect,
    async run(cluster) {
      await createService(cluster);
      const countSlices = async () => (await cluster.list('endpointslices', webSliceLabel)).length;
      await cluster.waitForStatusCode(cluster.url('endpoints', 'web'), 200);
      await cluster.eventually(countSlices, 1);
      await cluster.request('DELETE', cluster.url('services', 'web'));
      await cluster.waitForStatusCode(cluster.url('endpoints', 'web'), 404);
      await cluster.eventually(countSlices, 0);
    },
  },
  {
    name: 'EndpointSlice should create Endpoints and EndpointSlices for Pods matching a Service',
    suspect,
    async run(cluster) {
      await createService(cluster, { ports: [{ port: 80, targetPort: 'main' }] });
      const ports = [8080, 8081].map((containerPort) => [{ name: 'main', containerPort }]);
      const pods = await Promise.all(
        ports.map((containerPorts, i) =>
          startPod(cluster, makeNetexecPod(`web-${i}`, 'web', containerPorts)),
        ),
      );
      const expected = pods.map(
        ({ status }, i) => `${status?.podIP}:${ports[i]![0]!.containerPort}`,
      );
      await cluster.eventually(() => listSliceEndpoints(cluster), expected.sort());
      await cluster.eventually(() => listEndpoints(cluster), expected);
    },
  },
  {
    name: 'EndpointSlice should support creating EndpointSlice API operations',
    suspect: 'apiserver/registry',
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('endpointslices'),
        build: () => ({
          addressType: 'IPv4',
          endpoints: [{ addresses: ['1.2.3.4', '5.6.7.8'] }],
          ports: [{ name: 'main', port: 80 }],
        }),
      }),
  },
  {
    name: 'EndpointSliceMirroring should mirror a custom Endpoints resource through create update and delete',
    async run(cluster) {
      const ports = [{ name: 'example', port: 80, protocol: 'TCP' }];
      await cluster.create('services', { metadata: { name: 'web' }, spec: { ports } });
      const subsetsFor = (ip: string) => [{ addresses: [{ ip }], ports: [{ port: 80 }] }];
      await cluster.create('endpoints', {
        metadata: { name: 'web' },
        subsets: subsetsFor('10.1.2.3'),
      });
      await cluster.eventually(() => listSliceEndpoints(cluster), ['10.1.2.3:80'], 12);
      const url = cluster.url('endpoints', 'web');
      await cluster.request('PUT', url, {
        metadata: { name: 'web' },
        subsets: subsetsFor('10.2.3.4'),
      });
      await cluster.eventually(() => listSliceEndpoints(cluster), ['10.2.3.4:80'], 12);
      await cluster.request('DELETE', url);
      await cluster.eventually(() => listSliceEndpoints(cluster), [], 12);
    },
  },
  {
    name: 'Endpoints should test the lifecycle of an Endpoint',
    suspect: 'apiserver/registry',
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('endpoints'),
        build: () => ({
          subsets: [{ addresses: [{ ip: '10.0.0.24' }], ports: [{ name: 'http', port: 80 }] }],
        }),
      }),
  },
  {
    name: 'API Server should provide secure master service',
    async run(cluster) {
      const { spec } = await cluster.get('/api/v1/namespaces/default/services/kubernetes');
      const [port] = spec.ports;
      cluster.expect([port.name, port.port], ['https', 443]);
    },
  },
  {
    name: 'API Server should have Endpoints and EndpointSlices pointing to API Server',
    async run(cluster) {
      const { subsets } = await cluster.get('/api/v1/namespaces/default/endpoints/kubernetes');
      const [{ addresses, ports }] = subsets;
      const { items } = await cluster.get(
        '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices?labelSelector=kubernetes.io/service-name%3Dkubernetes',
      );
      cluster.expect(items[0]?.endpoints[0].addresses, [addresses[0].ip]);
      cluster.expect(items[0]?.ports[0].port, ports[0].port);
    },
  },
];
