import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { startPod } from '../../pods.ts';
import {
  callFrom,
  changeService,
  createService,
  listNodeAddresses,
  makeServer,
  sendFrom,
  startClient,
} from './services.ts';

const suspect = 'proxy/service-proxy';
const longName = (cluster: ConformanceClient) => `web.${cluster.namespace}.svc.cluster.local`;

async function startServers(cluster: ConformanceClient, count = 2): Promise<void> {
  const names = Array.from({ length: count }, (_, i) => `web-${i}`);
  await Promise.all(names.map((name) => startPod(cluster, makeServer(name))));
}

/** Waits until the Service answers there as one of its Pods. */
async function awaitAnswer(cluster: ConformanceClient, place: string): Promise<void> {
  const answers = async () =>
    (await callFrom(cluster, `http://${place}/hostname`)).startsWith('web-');
  await cluster.eventually(answers, true, 30);
}

/** How many Pods answer a client who asks ten times. */
async function countAnswering(cluster: ConformanceClient, place: string): Promise<number> {
  const urls = Array.from({ length: 10 }, () => `http://${place}/hostname`);
  const script = `for url in ${urls.join(' ')}; do curl -g -q -s --connect-timeout 2 $url; echo; done`;
  const { stdout } = await cluster.exec('client', ['sh', '-c', script]);
  return new Set(stdout.trim().split('\n')).size;
}

/** With affinity, one Pod answers a client; without it, all do. `onNode`: the client calls a port of a node. */
function checkAffinity(test: string, onNode: boolean, steps: readonly string[]): ConformanceCheck {
  return {
    name: test,
    suspect,
    async run(cluster) {
      const type = onNode ? 'NodePort' : 'ClusterIP';
      await Promise.all([startServers(cluster, 3), startClient(cluster)]);
      const { clusterIP, ports } = await createService(cluster, {
        type,
        sessionAffinity: steps[0]!,
      });
      const [node] = await listNodeAddresses(cluster);
      const place = onNode ? `${node}:${ports![0]!.nodePort}` : `${clusterIP}:80`;
      await awaitAnswer(cluster, place);
      for (const [i, sessionAffinity] of steps.entries()) {
        if (i > 0) await changeService(cluster, { sessionAffinity });
        const isOne = async () => (await countAnswering(cluster, place)) === 1;
        await cluster.eventually(isOne, sessionAffinity === 'ClientIP', 30);
      }
    },
  };
}

/** Upstream: test/e2e/network/service.go. */
export const serviceChecks: readonly ConformanceCheck[] = [
  checkAffinity(
    'Services should have session affinity work for service with type clusterIP',
    false,
    ['ClientIP'],
  ),
  checkAffinity('Services should have session affinity work for NodePort service', true, [
    'ClientIP',
  ]),
  checkAffinity(
    'Services should be able to switch session affinity for service with type clusterIP',
    false,
    ['ClientIP', 'None', 'ClientIP'],
  ),
  checkAffinity('Services should be able to switch session affinity for NodePort service', true, [
    'ClientIP',
    'None',
    'ClientIP',
  ]),
  {
    name: 'Services should be able to create a functioning NodePort service',
    suspect,
    async run(cluster) {
      await Promise.all([startServers(cluster, 1), startClient(cluster)]);
      const { clusterIP, ports } = await createService(cluster, { type: 'NodePort' });
      await awaitAnswer(cluster, 'web');
      await awaitAnswer(cluster, clusterIP!);
      for (const node of await listNodeAddresses(cluster))
        await awaitAnswer(cluster, `${node}:${ports![0]!.nodePort}`);
    },
  },
  {
    name: 'Services should be able to change the type from ExternalName to ClusterIP',
    suspect,
    async run(cluster) {
      await Promise.all([startServers(cluster, 1), startClient(cluster)]);
      const external = { type: 'ExternalName', externalName: 'example.com', ports: [] };
      await createService(cluster, { ...external, selector: {} });
      await changeService(cluster, {
        type: 'ClusterIP',
        externalName: '',
        selector: { app: 'web' },
        ports: [{ port: 80, targetPort: 8080, protocol: 'TCP' }],
      });
      await awaitAnswer(cluster, 'web');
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
      const { ports } = await changeService(cluster, {
        type: 'NodePort',
        externalName: '',
        ports: [{ port: 80, targetPort: 8080, protocol: 'TCP' }],
      });
      const [node] = await listNodeAddresses(cluster);
      await awaitAnswer(cluster, `${node}:${ports[0]!.nodePort}`);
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
      const changed = await changeService(cluster, {
        type: 'ExternalName',
        externalName,
        clusterIP: '',
      });
      cluster.expect(changed.clusterIP, undefined);
      const lookUp = async () =>
        (await cluster.exec('client', ['nslookup', longName(cluster)])).stdout.includes(
          externalName,
        );
      await cluster.eventually(lookUp, true, 30);
    },
  })),
  {
    name: 'Services should serve endpoints on same port and different protocols',
    needs: ['walls', 'bash'],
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
      const answers = async () => [
        (await callFrom(cluster, `http://${clusterIP}/hostname`)).slice(0, 3),
        await sendFrom(cluster, clusterIP!, 80),
      ];
      await cluster.eventually(answers, ['web', 'web'], 30);
      await changeService(cluster, { ports: ports.slice(0, 1) });
      await cluster.eventually(answers, ['web', ''], 30);
      await changeService(cluster, { ports: ports.slice(1) });
      await cluster.eventually(answers, ['', 'web'], 30);
    },
  },
];
