import type { Pod } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../pods.ts';
import {
  curlFromClient,
  listNodeAddresses,
  makeNetexecPod,
  sendUdpFromClient,
} from './services.ts';

/**
 * Starts a server on each node and a client, which can use the host network. Returns the servers.
 */
async function startServersAndClient(
  cluster: ConformanceClient,
  hostNetwork: boolean,
): Promise<Pod[]> {
  const nodes = await cluster.list('nodes');
  const client = startPod(cluster, makePod('client', { image: agnhost }, { hostNetwork }));
  const servers = nodes.map(({ metadata }, i) => {
    const { spec, ...server } = makeNetexecPod(`web-${i}`);
    return startPod(cluster, { ...server, spec: { ...spec!, nodeName: metadata.name } });
  });
  return (await Promise.all([client, ...servers])).slice(1);
}

const protocols = [
  {
    protocol: 'http',
    needs: [],
    send: (cluster: ConformanceClient, ip: string) =>
      curlFromClient(cluster, `http://${ip}:8080/hostName`),
  },
  {
    protocol: 'udp',
    needs: ['isolation', 'bash'],
    send: (cluster: ConformanceClient, ip: string) => sendUdpFromClient(cluster, ip, 8080),
  },
] as const;

/** Upstream: test/e2e/common/network/networking.go. */
const networkingChecks = protocols.flatMap(({ protocol, needs, send }) => [
  {
    name: `Networking Granular Checks: Pods should function for intra-pod communication: ${protocol}`,
    needs,
    async run(cluster: ConformanceClient) {
      const servers = await startServersAndClient(cluster, false);
      const [dialer] = servers as [Pod];
      for (const { metadata, status } of servers) {
        const query = `request=hostname&protocol=${protocol}&host=${status?.podIP}&port=8080&tries=1`;
        const url = `http://${dialer.status?.podIP}:8080/dial?${query}`;
        const expected = JSON.stringify({ responses: [metadata?.name] });
        await cluster.eventually(() => curlFromClient(cluster, url), expected, 30);
      }
    },
  },
  {
    name: `Networking Granular Checks: Pods should function for node-pod communication: ${protocol}`,
    needs,
    async run(cluster: ConformanceClient) {
      for (const { status } of await startServersAndClient(cluster, true)) {
        const getReply = async () => (await send(cluster, status?.podIP ?? '')).slice(0, 3);
        await cluster.eventually(getReply, 'web', 30);
      }
    },
  },
]);

/** Upstream: test/e2e/network/hostport.go. */
export const trafficChecks: readonly ConformanceCheck[] = [
  ...networkingChecks,
  {
    name: 'HostPort validates that there is no conflict between pods with same hostPort but different hostIP and protocol',
    needs: ['isolation', 'bash'],
    async run(cluster) {
      const nodeName = (await cluster.list('nodes'))[0]!.metadata.name;
      const [node] = await listNodeAddresses(cluster);
      const hostPort = 54323;
      const bindings = [
        { hostIP: '127.0.0.1', protocol: 'TCP' },
        { hostIP: node!, protocol: 'TCP' },
        { hostIP: node!, protocol: 'UDP' },
      ];
      const startServer = (binding: object, i: number) => {
        const port = { containerPort: 8080, hostPort, ...binding };
        const { spec, ...server } = makeNetexecPod(`pod-${i + 1}`, 'web', [port]);
        return startPod(cluster, { ...server, spec: { ...spec!, nodeName } });
      };
      await Promise.all(bindings.map(startServer));
      await startPod(
        cluster,
        makePod('client', { image: agnhost }, { hostNetwork: true, nodeName }),
      );
      const getHostname = (host: string) =>
        curlFromClient(cluster, `http://${host}:${hostPort}/hostname`);
      await cluster.eventually(() => getHostname('127.0.0.1'), 'pod-1', 30);
      await cluster.eventually(() => getHostname(node!), 'pod-2', 30);
      await cluster.eventually(() => sendUdpFromClient(cluster, node!, hostPort), 'pod', 30);
    },
  },
];
