import type { ContainerPort, Pod, ServicePort, ServiceSpec } from 'course/kit';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../pods.ts';

/** Starts a Pod from which others are called. */
export function startClient(cluster: ConformanceClient): Promise<Pod> {
  return startPod(cluster, makePod('client', { image: agnhost }));
}

/** A web server that tells its name, on port 8080, and the same for datagrams. */
export function makeServer(name: string, app = 'web', ports: readonly ContainerPort[] = []): Pod {
  const args = ['netexec', '--http-port=8080', '--udp-port=8080'];
  const readinessProbe = { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 1 };
  const { spec } = makePod(name, { image: agnhost, args, ports: [...ports], readinessProbe });
  return { metadata: { name, labels: { app } }, spec: spec! };
}

/** Makes the Service `web` for Pods with the label `app=web`. Gives its spec. */
export async function createService(
  cluster: ConformanceClient,
  spec: Partial<ServiceSpec> = {},
): Promise<ServiceSpec> {
  const usual = { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080 }] };
  const made = await cluster.create('services', {
    metadata: { name: 'web' },
    spec: { ...usual, ...spec },
  });
  return made.spec;
}

/** What curl in the client's Pod gets from there; '' if nobody answers. */
export async function callFrom(cluster: ConformanceClient, url: string): Promise<string> {
  const command = ['curl', '-g', '-q', '-s', '--connect-timeout', '2', '--max-time', '5', url];
  return (await cluster.exec('client', command)).stdout;
}

/** What comes back on a datagram with `hostname` from the client's Pod. */
export async function sendFrom(
  cluster: ConformanceClient,
  host: string,
  port: number,
): Promise<string> {
  const script = `exec 3<>/dev/udp/${host}/${port}; echo hostname >&3; timeout 2 head -c 3 <&3`;
  return (await cluster.exec('client', ['bash', '-c', script])).stdout;
}

/** The addresses of the nodes. */
export async function listNodeAddresses(cluster: ConformanceClient): Promise<string[]> {
  const { items } = await cluster.get(cluster.url('nodes'));
  return items.flatMap(
    ({ status }: { status: { addresses: { type: string; address: string }[] } }) =>
      status.addresses.filter(({ type }) => type === 'InternalIP').map(({ address }) => address),
  );
}

/** Puts an object again with other fields in its spec. */
export async function changeService(
  cluster: ConformanceClient,
  spec: object,
): Promise<ServiceSpec & { ports: ServicePort[] }> {
  const url = cluster.url('services', 'web');
  const service = await cluster.get(url);
  return (await cluster.request('PUT', url, { ...service, spec: { ...service.spec, ...spec } }))
    .spec;
}
