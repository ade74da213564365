import {
  type Container,
  type Deployment,
  isPodReady,
  type Pod,
  type PodSpec,
  type Service,
  type Stored,
} from 'course/kit';
import type { Stage } from './scene.ts';

/** The port of a scene's Service. Only root can listen on port 80. */
export const servicePort = 18080;

/** A Pod's spec with one small web server, which ends quickly when the scene is over. */
export function webSpec(container: Partial<Container> = {}): PodSpec {
  return {
    terminationGracePeriodSeconds: 1,
    containers: [{ name: 'web', image: 'web', ...container }],
  };
}

/** The Deployment `web`. */
export function webDeployment(replicas: number): Deployment {
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: webSpec() };
  return {
    metadata: { name: 'web' },
    spec: { replicas, selector: { matchLabels: labels }, template },
  };
}

/** The same for kubectl. */
export function createWebCommand(replicas: number): string {
  return `kubectl create deployment web --image=web --replicas=${replicas}`;
}

/** Tells that the Deployment `web` is scaled, and does it. */
export async function scaleWeb(stage: Stage, replicas: number): Promise<void> {
  await stage.step(
    `The scene scales the Deployment to ${replicas}.`,
    `kubectl scale deployment web --replicas=${replicas}`,
  );
  await stage.cluster.patch('deployments', 'web', { spec: { replicas } });
}

/** What `createService` does, for kubectl. */
export const createServiceCommand = `kubectl create service clusterip web --tcp=${servicePort}:8080`;

/** Creates the Service `web` for the Pods of the Deployment. Gives its address. */
export async function createService({ cluster }: Stage): Promise<string> {
  const spec = { selector: { app: 'web' }, ports: [{ port: servicePort, targetPort: 8080 }] };
  await cluster.create('services', { metadata: { name: 'web' }, spec } satisfies Service);
  const [service] = await cluster.list('services');
  return service!.spec!.clusterIP!;
}

/** Waits until exactly so many Pods are ready, and gives them. */
export function awaitReady(stage: Stage, count: number): Promise<Stored<Pod>[]> {
  return stage.until(`${count} ready Pods`, async () => {
    const pods = await stage.cluster.list('pods');
    const ready = pods.filter((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp);
    return ready.length === count && ready;
  });
}
