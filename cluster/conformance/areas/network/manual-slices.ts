import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../pods.ts';
import { createService, curlFromClient, startClient } from './services.ts';

const suspect = 'proxy/service-proxy';
const ports = [
  { name: 'first', port: 80, targetPort: 8090 },
  { name: 'second', port: 81, targetPort: 8091 },
];

/** Starts a Pod with a container for each Service port, and adds an EndpointSlice for each. */
async function startBackend(
  cluster: ConformanceClient,
  podName: string,
  served: typeof ports,
): Promise<void> {
  const containers = served.map(({ name, targetPort }) => ({
    name,
    image: agnhost,
    args: ['netexec', `--http-port=${targetPort}`, `--udp-port=${targetPort}`],
    ports: [{ containerPort: targetPort }],
  }));
  const { status } = await startPod(cluster, makePod(podName, {}, { containers }));
  for (const { name, targetPort } of served)
    await cluster.create('endpointslices', {
      metadata: { name, labels: { 'kubernetes.io/service-name': 'web' } },
      addressType: 'IPv4',
      endpoints: [{ addresses: [status!.podIP!], conditions: { ready: true } }],
      ports: [{ name, port: targetPort }],
    });
}

/** Verifies that each port of a Service without a selector reaches the Pod at the same index. */
async function verifyPorts(cluster: ConformanceClient, podNames: readonly string[]): Promise<void> {
  const { clusterIP } = await createService(cluster, { selector: undefined, ports });
  for (const name of new Set(podNames))
    await startBackend(
      cluster,
      name,
      ports.filter((_, i) => podNames[i] === name),
    );
  await startClient(cluster);
  for (const [i, { port }] of ports.entries())
    await cluster.eventually(
      () => curlFromClient(cluster, `http://${clusterIP}:${port}/hostname`),
      podNames[i],
    );
}

/** Upstream: test/e2e/network/endpointslice.go. */
export const manualSliceChecks: readonly ConformanceCheck[] = [
  {
    name: 'EndpointSlice should support a Service with multiple ports specified in multiple EndpointSlices',
    suspect,
    run: (cluster) => verifyPorts(cluster, ['web-0', 'web-0']),
  },
  {
    name: 'EndpointSlice should support a Service with multiple endpoint IPs specified in multiple EndpointSlices',
    suspect,
    run: (cluster) => verifyPorts(cluster, ['web-0', 'web-1']),
  },
];
