import type { ContainerPort, Pod, ServicePort, ServiceSpec } from 'course/kit';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../pods.ts';

/** Starts the client Pod, which sends requests to the other Pods. */
export function startClient(cluster: ConformanceClient): Promise<Pod> {
  return startPod(cluster, makePod('client', { image: agnhost }));
}

/** Builds a Pod that responds with its hostname on port 8080, over HTTP and UDP. */
export function makeNetexecPod(
  name: string,
  app = 'web',
  ports: readonly ContainerPort[] = [],
): Pod {
  const args = ['netexec', '--http-port=8080', '--udp-port=8080'];
  const readinessProbe = { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 1 };
  const { spec } = makePod(name, { image: agnhost, args, ports: [...ports], readinessProbe });
  return { metadata: { name, labels: { app } }, spec: spec! };
}

/** Creates the Service `web` for Pods labeled `app=web`, and returns its spec. */
export async function createService(
  cluster: ConformanceClient,
  spec: Partial<ServiceSpec> = {},
): Promise<ServiceSpec> {
  const defaults = { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080 }] };
  const created = await cluster.create('services', {
    metadata: { name: 'web' },
    spec: { ...defaults, ...spec },
  });
  return created.spec;
}

/** Runs curl in the client Pod. Returns the body, or '' if nothing responds. */
export async function curlFromClient(cluster: ConformanceClient, url: string): Promise<string> {
  const command = ['curl', '-g', '-q', '-s', '--connect-timeout', '2', '--max-time', '5', url];
  return (await cluster.exec('client', command)).stdout;
}

/** Sends `hostname` over UDP from the client Pod and returns the first three bytes of the reply. */
export async function sendUdpFromClient(
  cluster: ConformanceClient,
  host: string,
  port: number,
): Promise<string> {
  const script = `exec 3<>/dev/udp/${host}/${port}; echo hostname >&3; timeout 2 head -c 3 <&3`;
  return (await cluster.exec('client', ['bash', '-c', script])).stdout;
}

/** Lists the nodes' internal IPs. */
export async function listNodeAddresses(cluster: ConformanceClient): Promise<string[]> {
  const addresses = (await cluster.list('nodes')).flatMap(({ status }) => status!.addresses!);
  return addresses.filter(({ type }) => type === 'InternalIP').map(({ address }) => address);
}

/** Replaces fields in the spec of the Service `web`, and returns the new spec. */
export async function updateService(
  cluster: ConformanceClient,
  spec: object,
): Promise<ServiceSpec & { ports: ServicePort[] }> {
  const url = cluster.url('services', 'web');
  const service = await cluster.get(url);
  return (await cluster.request('PUT', url, { ...service, spec: { ...service.spec, ...spec } }))
    .spec;
}
