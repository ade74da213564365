import type { Container, Pod, PodSpec } from 'course/kit';
import { isReady } from '../diagnosis/objects.ts';
import type { ConformanceClient } from './conformance-client.ts';

/** Upstream's multipurpose test image, which includes a web server, a client and file readers. */
export const agnhost = 'registry.k8s.io/e2e-test-images/agnhost:2.53';
export const busybox = 'registry.k8s.io/e2e-test-images/busybox:1.36.1-1';
/** An image that does nothing until it's stopped. */
export const pause = 'registry.k8s.io/pause:3.10';

/** Builds a Pod with a single container, `main`, that is never restarted. */
export function makePod(
  name: string,
  container: Partial<Container>,
  spec: Partial<PodSpec> = {},
): Pod {
  return {
    metadata: { name, labels: { name } },
    spec: {
      restartPolicy: 'Never',
      containers: [{ name: 'main', image: busybox, ...container }],
      ...spec,
    },
  };
}

/** Builds the command that runs a shell script. */
export const shellCommand = (text: string): string[] => ['/bin/sh', '-c', text];

/** Creates a Pod, waits until it's ready, and returns it. */
export async function startPod(cluster: ConformanceClient, pod: Pod): Promise<Pod> {
  await cluster.create('pods', pod);
  const url = cluster.url('pods', pod.metadata!.name!);
  await cluster.eventually(async () => isReady(await cluster.get(url)), true);
  return cluster.get(url);
}

/** Creates a Pod, waits until it has succeeded, and returns its log. */
export async function runPod(cluster: ConformanceClient, pod: Pod): Promise<string> {
  const name = pod.metadata!.name!;
  await cluster.create('pods', pod);
  const phase = async () => (await cluster.get(cluster.url('pods', name))).status.phase;
  await cluster.eventually(async () => /^(Succeeded|Failed)$/.test(await phase()), true);
  cluster.expect(await phase(), 'Succeeded');
  return readLog(cluster, name);
}

/** Returns a container's log so far. */
export function readLog(
  cluster: ConformanceClient,
  pod: string,
  container = 'main',
): Promise<string> {
  return cluster.getText(`${cluster.url('pods', pod)}/log?container=${container}`);
}

/** Checks whether a Pod is being deleted or is already gone. */
export async function isTerminatingOrGone(
  cluster: ConformanceClient,
  pod: string,
): Promise<boolean> {
  const { status, body } = await cluster.send('GET', cluster.url('pods', pod));
  return status === 404 || body.metadata.deletionTimestamp !== undefined;
}
