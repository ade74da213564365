import type { EndpointSlice, Service } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { buildDeployment, deploymentsUrl, type List, listPods, scale } from '../objects.ts';

const url = '/api/v1/namespaces/default/services';
const slices = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';

/** How connections find Pods. */
export const serviceChecks: readonly DiagnosisCheck[] = [
  {
    name: "A Service's EndpointSlices list the addresses of its ready Pods.",
    suspect: 'proxy/endpointslice-controller',
    async look(cluster) {
      const readinessProbe = { httpGet: { port: 8080 }, periodSeconds: 1, failureThreshold: 1 };
      await cluster.do(
        'POST',
        deploymentsUrl,
        buildDeployment('door', { replicas: 3 }, { readinessProbe }),
      );
      await cluster.do('POST', url, {
        metadata: { name: 'door' },
        spec: { selector: { app: 'door' }, ports: [{ port: 80, targetPort: 8080 }] },
      });
      await cluster.await(async () => (await readEndpoints(cluster)).ready.length, 3);
      cluster.expect((await readEndpoints(cluster)).ready, await addressesOf(cluster));
      for (const machine of Object.values(cluster.machines)) machine.probeFailure = 'not now';
      await cluster.await(async () => (await readEndpoints(cluster)).ready, []);
      cluster.expect((await readEndpoints(cluster)).others, await addressesOf(cluster));
      for (const machine of Object.values(cluster.machines)) machine.probeFailure = '';
      await cluster.await(async () => (await readEndpoints(cluster)).ready.length, 3);
    },
  },
  {
    name: 'Connections to a Service reach all of its ready Pods, and are refused if it has none.',
    suspect: 'proxy/service-proxy',
    async look(cluster) {
      const { spec } = await cluster.get<Service>(`${url}/door`);
      const dial = { address: spec!.clusterIP!, port: 80 };
      const pods = (await addressesOf(cluster)).map((address) => `${address}:8080`);
      await cluster.advanceSeconds(1);
      const ends = await cluster.dial(dial, 1200);
      cluster.expect([...new Set(ends)].sort(), pods);
      const fewest = Math.min(...pods.map((pod) => ends.filter((end) => end === pod).length));
      cluster.expect(
        fewest >= 330 ? 'about 400 each' : `only ${fewest} for one of them`,
        'about 400 each',
      );
      await scale(cluster, 'door', 0);
      await cluster.await(async () => (await addressesOf(cluster)).length, 0);
      await cluster.advanceSeconds(2);
      cluster.expect(await cluster.dial(dial), ['refused']);
    },
  },
];

async function addressesOf(cluster: DiagnosisCluster): Promise<string[]> {
  return (await listPods(cluster, 'door')).map(({ status }) => status?.podIP ?? 'none').sort();
}

async function readEndpoints(cluster: DiagnosisCluster) {
  const query = 'labelSelector=kubernetes.io%2Fservice-name%3Ddoor';
  const { items } = await cluster.get<List<EndpointSlice>>(`${slices}?${query}`);
  const all = items.flatMap(({ endpoints }) => endpoints ?? []);
  const addresses = (isReady: boolean) =>
    all
      .filter(({ conditions }) => (conditions?.ready ?? true) === isReady)
      .flatMap((endpoint) => endpoint.addresses)
      .sort();
  return { ready: addresses(true), others: addresses(false) };
}
