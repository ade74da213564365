import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { startPod } from '../../pods.ts';
import {
  createService,
  curlFromClient,
  listNodeAddresses,
  makeNetexecPod,
  sendUdpFromClient,
  startClient,
  updateService,
} from './services.ts';

const suspect = 'proxy/service-proxy';
const serviceFqdn = (cluster: ConformanceClient) => `web.${cluster.namespace}.svc.cluster.local`;

async function startServers(cluster: ConformanceClient, count = 2): Promise<void> {
  const names = Array.from({ length: count }, (_, i) => `web-${i}`);
  await Promise.all(names.map((name) => startPod(cluster, makeNetexecPod(name))));
}

/** Waits until one of the Service's Pods responds at this address. */
async function waitForResponse(cluster: ConformanceClient, address: string): Promise<void> {
  const responds = async () =>
    (await curlFromClient(cluster, `http://${address}/hostname`)).startsWith('web-');
  await cluster.eventually(responds, true, 30);
}

/** Counts the distinct Pods that respond to ten requests from the same client. */
async function countRespondingPods(cluster: ConformanceClient, address: string): Promise<number> {
  const urls = Array.from({ length: 10 }, () => `http://${address}/hostname`);
  const script = `for url in ${urls.join(' ')}; do curl -g -q -s --connect-timeout 2 $url; echo; done`;
  const { stdout } = await cluster.exec('client', ['sh', '-c', script]);
  return new Set(stdout.trim().split('\n')).size;
}

/**
 * Builds a check that steps through `sessionAffinity` values. With `ClientIP` a single Pod must
 * respond, and without it several must.
 */
function makeAffinityCheck(
  test: string,
  useNodePort: boolean,
  affinities: readonly string[],
): ConformanceCheck {
  return {
    name: test,
    suspect,
    async run(cluster) {
      const type = useNodePort ? 'NodePort' : 'ClusterIP';
      await Promise.all([startServers(cluster, 3), startClient(cluster)]);
      const { clusterIP, ports } = await createService(cluster, {
        type,
        sessionAffinity: affinities[0]!,
      });
      const [node] = await listNodeAddresses(cluster);
      const address = useNodePort ? `${node}:${ports![0]!.nodePort}` : `${clusterIP}:80`;
      await waitForResponse(cluster, address);
      for (const [i, sessionAffinity] of affinities.entries()) {
        if (i > 0) await updateService(cluster, { sessionAffinity });
        const isSticky = async () => (await countRespondingPods(cluster, address)) === 1;
        await cluster.eventually(isSticky, sessionAffinity === 'ClientIP', 30);
      }
    },
  };
}

/** Upstream: test/e2e/network/service.go. */
export const serviceChecks: readonly ConformanceCheck[] = [
  makeAffinityCheck(
    'Services should have session affinity work for service with type clusterIP',
    false,
    ['ClientIP'],
  ),
  makeAffinityCheck('Services should have session affinity work for NodePort service', true, [
    'ClientIP',
  ]),
  makeAffinityCheck(
    'Services should be able to switch session affinity for service with type clusterIP',
    false,
    ['ClientIP', 'None', 'ClientIP'],
  ),
  makeAffinityCheck(
    'Services should be able to switch session affinity for NodePort service',
    true,
    ['ClientIP', 'None', 'ClientIP'],
  ),
  {
    name: 'Services should be able to create a functioning NodePort service',
    suspect,
    async run(cluster) {
      await Promise.all([startServers(cluster, 1), startClient(cluster)]);
      const { clusterIP, ports } = await createService(cluster, { type: 'NodePort' });
      await waitForResponse(cluster, 'web');
      await waitForResponse(cluster, clusterIP!);
      for (const node of await listNodeAddresses(cluster))
        await waitForResponse(cluster, `${node}:${ports![0]!.nodePort}`);
    },
  },
  {
    name: 'Services should be able to change the type from ExternalName to ClusterIP',
    suspect,
    async run(cluster) {
      await Promise.all([startServers(cluster, 1), startClient(cluster)]);
      const external = { type: 'ExternalName', externalName: 'example.com', ports: [] };
      await createService(cluster, { ...external, selector: {} });
      await updateService(cluster, {
        type: 'ClusterIP',
        externalName: '',
        selector: { app: 'web' },
        ports: [{ port: 80, targetPort: 8080, protocol: 'TCP' }],
      });
      await waitForResponse(cluster, 'web');
    },
  },
  {
    name: 'Services should be able to change the type from ExternalName to NodePort',
    suspect,
    async run(cluster) {
      await Promise.all([startServers(cluster, 1), startClient(cluster)]);
      await createService(cluster, {
        type: 'ExternalName',
        externalName: 'example.com',
        ports: [],
      });
      const { ports } = await updateService(cluster, {
        type: 'NodePort',
        externalName: '',
        ports: [{ port: 80, targetPort: 8080, protocol: 'TCP' }],
      });
      const [node] = await listNodeAddresses(cluster);
      await waitForResponse(cluster, `${node}:${ports[0]!.nodePort}`);
    },
  },
  ...['ClusterIP', 'NodePort'].map((type) => ({
    name: `Services should be able to change the type from ${type} to ExternalName`,
    suspect: 'addons/cluster-dns' as const,
    async run(cluster: ConformanceClient) {
      await startClient(cluster);
      await createService(cluster, { type });
      await cluster.create('services', {
        metadata: { name: 'other' },
        spec: { ports: [{ port: 80 }] },
      });
      const externalName = `other.${cluster.namespace}.svc.cluster.local`;
      const changed = await updateService(cluster, {
        type: 'ExternalName',
        externalName,
        clusterIP: '',
      });
      cluster.expect(changed.clusterIP, undefined);
      const resolvesToExternalName = async () =>
        (await cluster.exec('client', ['nslookup', serviceFqdn(cluster)])).stdout.includes(
          externalName,
        );
      await cluster.eventually(resolvesToExternalName, true, 30);
    },
  })),
  {
    name: 'Services should serve endpoints on same port and different protocols',
    needs: ['isolation', 'bash'],
    suspect,
    async run(cluster) {
      await Promise.all([startServers(cluster, 1), startClient(cluster)]);
      const ports = ['TCP', 'UDP'].map((protocol) => ({
        name: protocol.toLowerCase(),
        port: 80,
        targetPort: 8080,
        protocol,
      }));
      const { clusterIP } = await createService(cluster, { ports });
      const getResponses = async () => [
        (await curlFromClient(cluster, `http://${clusterIP}/hostname`)).slice(0, 3),
        await sendUdpFromClient(cluster, clusterIP!, 80),
      ];
      await cluster.eventually(getResponses, ['web', 'web'], 30);
      await updateService(cluster, { ports: ports.slice(0, 1) });
      await cluster.eventually(getResponses, ['web', ''], 30);
      await updateService(cluster, { ports: ports.slice(1) });
      await cluster.eventually(getResponses, ['', 'web'], 30);
    },
  },
];
