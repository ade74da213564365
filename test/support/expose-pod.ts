import { setTimeout as sleep } from 'node:timers/promises';
import type { Pod, Service } from 'course/kit';
import { isReady } from '../../cluster/diagnosis/objects.ts';
import type { LiveWorkspace } from './live-workspace.ts';

const namespacePath = '/api/v1/namespaces/default';
const containerPort = 8080;
/** Other clusters on this machine may use the same addresses, so these ports are uncommon. */
const servicePort = 18_474;
const hostPort = 18_475;

/** A Pod that serves agnhost's `netexec`, and each URL at which this computer can reach it. */
export interface ExposedPod {
  readonly pod: Pod;
  readonly urls: Readonly<
    Record<'pod' | 'service' | 'nodePort' | 'hostPort' | 'ingress' | 'tlsIngress', string>
  >;
}

/** Starts a Pod and exposes it in every way. The URLs may take another moment to respond. */
export async function exposePod({ api, cluster }: LiveWorkspace): Promise<ExposedPod> {
  const metadata = { name: 'echo', labels: { app: 'echo' } };
  const container = {
    name: 'main',
    image: 'agnhost',
    args: ['netexec'],
    ports: [{ containerPort, hostPort }],
  };
  await api.request('POST', `${namespacePath}/pods`, {
    metadata,
    spec: { containers: [container] },
  });
  const ports = [{ port: servicePort, targetPort: containerPort }];
  const { spec } = await api.request<Service>('POST', `${namespacePath}/services`, {
    metadata,
    spec: { type: 'NodePort', selector: metadata.labels, ports },
  });
  await api.request('POST', '/apis/networking.k8s.io/v1/namespaces/default/ingresses', {
    metadata,
    spec: { defaultBackend: { service: { name: 'echo', port: { number: servicePort } } } },
  });
  let pod = await api.get<Pod>(`${namespacePath}/pods/echo`);
  while (!isReady(pod))
    pod = await sleep(200).then(() => api.get<Pod>(`${namespacePath}/pods/echo`));
  const { podIP, hostIP } = pod.status!;
  const router = (await cluster.view()).addons.find(({ httpsPort }) => httpsPort)!;
  return {
    pod,
    urls: {
      pod: `http://${podIP}:${containerPort}`,
      service: `http://${spec!.clusterIP}:${servicePort}`,
      nodePort: `http://${hostIP}:${spec!.ports![0]!.nodePort}`,
      hostPort: `http://${hostIP}:${hostPort}`,
      ingress: `http://127.0.0.1:${/localhost:(\d+)/.exec(router.use!)![1]}`,
      tlsIngress: `https://127.0.0.1:${router.httpsPort}`,
    },
  };
}
