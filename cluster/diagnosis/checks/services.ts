import type { EndpointSlice, Service } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { buildDeployment, deploymentsUrl, type List, listPods, scale } from '../objects.ts';

const servicesUrl = '/api/v1/namespaces/default/services';
const slicesUrl = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';

/** Checks that connections to a Service reach its ready Pods. */
export const serviceChecks: readonly DiagnosisCheck[] = [
  {
    name: "A Service's EndpointSlices list the addresses of its ready Pods.",
    suspect: 'proxy/endpointslice-controller',
    async run(cluster) {
      const readinessProbe = { httpGet: { port: 8080 }, periodSeconds: 1, failureThreshold: 1 };
      await cluster.request(
        'POST',
        deploymentsUrl,
        buildDeployment('door', { replicas: 3 }, { readinessProbe }),
      );
      await cluster.request('POST', servicesUrl, {
        metadata: { name: 'door' },
        spec: { selector: { app: 'door' }, ports: [{ port: 80, targetPort: 8080 }] },
      });
      await cluster.eventually(async () => (await readEndpoints(cluster)).ready.length, 3);
      cluster.expect((await readEndpoints(cluster)).ready, await listPodIps(cluster));
      for (const machine of Object.values(cluster.machines)) machine.probeFailure = 'not now';
      await cluster.eventually(async () => (await readEndpoints(cluster)).ready, []);
      cluster.expect((await readEndpoints(cluster)).others, await listPodIps(cluster));
      for (const machine of Object.values(cluster.machines)) machine.probeFailure = '';
      await cluster.eventually(async () => (await readEndpoints(cluster)).ready.length, 3);
    },
  },
  {
    name: 'Connections to a Service reach all of its ready Pods, and are refused if it has none.',
    suspect: 'proxy/service-proxy',
    async run(cluster) {
      const { spec } = await cluster.get<Service>(`${servicesUrl}/door`);
      const dial = { address: spec!.clusterIP!, port: 80 };
      const pods = (await listPodIps(cluster)).map((address) => `${address}:8080`);
      await cluster.advanceSeconds(1);
      const destinations = await cluster.dial(dial, 1200);
      cluster.expect([...new Set(destinations)].sort(), pods);
      const minConnections = Math.min(
        ...pods.map((pod) => destinations.filter((destination) => destination === pod).length),
      );
      cluster.expect(
        minConnections >= 330 ? 'about 400 each' : `only ${minConnections} for one of them`,
        'about 400 each',
      );
      await scale(cluster, 'door', 0);
      await cluster.eventually(async () => (await listPodIps(cluster)).length, 0);
      await cluster.advanceSeconds(2);
      cluster.expect(await cluster.dial(dial), ['refused']);
    },
  },
];

async function listPodIps(cluster: DiagnosisCluster): Promise<string[]> {
  return (await listPods(cluster, 'door')).map(({ status }) => status?.podIP ?? 'none').sort();
}

async function readEndpoints(cluster: DiagnosisCluster) {
  const query = 'labelSelector=kubernetes.io%2Fservice-name%3Ddoor';
  const { items } = await cluster.get<List<EndpointSlice>>(`${slicesUrl}?${query}`);
  const allEndpoints = items.flatMap(({ endpoints }) => endpoints ?? []);
  const addresses = (isReady: boolean) =>
    allEndpoints
      .filter(({ conditions }) => (conditions?.ready ?? true) === isReady)
      .flatMap((endpoint) => endpoint.addresses)
      .sort();
  return { ready: addresses(true), others: addresses(false) };
}
