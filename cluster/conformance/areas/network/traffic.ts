import type { Pod } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../pods.ts';
import { callFrom, listNodeAddresses, makeServer, sendFrom } from './services.ts';

/** Starts a server on each node, and a client that has its network from the Pod or from its node. Gives the servers. */
async function startAll(cluster: ConformanceClient, hostNetwork: boolean): Promise<Pod[]> {
  const { items } = await cluster.get(cluster.url('nodes'));
  const client = startPod(cluster, makePod('client', { image: agnhost }, { hostNetwork }));
  const servers = items.map(({ metadata }: { metadata: { name: string } }, i: number) => {
    const { spec, ...server } = makeServer(`web-${i}`);
    return startPod(cluster, { ...server, spec: { ...spec!, nodeName: metadata.name } });
  });
  return (await Promise.all([client, ...servers])).slice(1);
}

const protocols = [
  {
    protocol: 'http',
    needs: [],
    send: (cluster: ConformanceClient, ip: string) =>
      callFrom(cluster, `http://${ip}:8080/hostName`),
  },
  {
    protocol: 'udp',
    needs: ['walls', 'bash'],
    send: (cluster: ConformanceClient, ip: string) => sendFrom(cluster, ip, 8080),
  },
] as const;

/** Upstream: test/e2e/common/network/networking.go. */
const networkingChecks = protocols.flatMap(({ protocol, needs, send }) => [
  {
    name: `Networking Granular Checks: Pods should function for intra-pod communication: ${protocol}`,
    needs,
    async run(cluster: ConformanceClient) {
      const servers = await startAll(cluster, false);
      const [asked] = servers as [Pod];
      for (const { metadata, status } of servers) {
        const query = `request=hostname&protocol=${protocol}&host=${status?.podIP}&port=8080&tries=1`;
        const url = `http://${asked.status?.podIP}:8080/dial?${query}`;
        const wanted = JSON.stringify({ responses: [metadata?.name] });
        await cluster.eventually(() => callFrom(cluster, url), wanted, 30);
      }
    },
  },
  {
    name: `Networking Granular Checks: Pods should function for node-pod communication: ${protocol}`,
    needs,
    async run(cluster: ConformanceClient) {
      for (const { status } of await startAll(cluster, true)) {
        const answer = async () => (await send(cluster, status?.podIP ?? '')).slice(0, 3);
        await cluster.eventually(answer, 'web', 30);
      }
    },
  },
]);

/** Upstream: test/e2e/network/hostport.go. */
export const trafficChecks: readonly ConformanceCheck[] = [
  ...networkingChecks,
  {
    name: 'HostPort validates that there is no conflict between pods with same hostPort but different hostIP and protocol',
    needs: ['walls', 'bash'],
    async run(cluster) {
      const { items } = await cluster.get(cluster.url('nodes'));
      const nodeName = items[0].metadata.name;
      const [node] = await listNodeAddresses(cluster);
      const hostPort = 54323;
      const places = [
        { hostIP: '127.0.0.1', protocol: 'TCP' },
        { hostIP: node!, protocol: 'TCP' },
        { hostIP: node!, protocol: 'UDP' },
      ];
      const start = (place: object, i: number) => {
        const port = { containerPort: 8080, hostPort, ...place };
        const { spec, ...server } = makeServer(`pod-${i + 1}`, 'web', [port]);
        return startPod(cluster, { ...server, spec: { ...spec!, nodeName } });
      };
      await Promise.all(places.map(start));
      await startPod(
        cluster,
        makePod('client', { image: agnhost }, { hostNetwork: true, nodeName }),
      );
      const ask = (host: string) => callFrom(cluster, `http://${host}:${hostPort}/hostname`);
      await cluster.eventually(() => ask('127.0.0.1'), 'pod-1', 30);
      await cluster.eventually(() => ask(node!), 'pod-2', 30);
      await cluster.eventually(() => sendFrom(cluster, node!, hostPort), 'pod', 30);
    },
  },
];
