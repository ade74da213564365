import {
  type Container,
  type Deployment,
  isPodReady,
  type Pod,
  type PodSpec,
  type Service,
  type Stored,
} from 'course/kit';
import { plural, t } from '../../text/messages.ts';
import type { Stage } from './scene.ts';

/** The port of a scene's Service. It isn't 80, because only root can listen there. */
export const servicePort = 18080;

/**
 * Returns a Pod spec with one small web server. Its short grace period lets the scene clean up
 * quickly.
 */
export function webSpec(container: Partial<Container> = {}): PodSpec {
  return {
    terminationGracePeriodSeconds: 1,
    containers: [{ name: 'web', image: 'web', ...container }],
  };
}

/** Returns the `web` Deployment. */
export function webDeployment(replicas: number): Deployment {
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: webSpec() };
  return {
    metadata: { name: 'web' },
    spec: { replicas, selector: { matchLabels: labels }, template },
  };
}

/** Returns the kubectl command that is equivalent to creating `webDeployment`. */
export function createWebCommand(replicas: number): string {
  return `kubectl create deployment web --image=web --replicas=${replicas}`;
}

/** Announces a step that scales the `web` Deployment, then scales it. */
export async function scaleWeb(stage: Stage, replicas: number): Promise<void> {
  await stage.step(
    t('The scene scales the Deployment to {replicas}.', { replicas }),
    `kubectl scale deployment web --replicas=${replicas}`,
  );
  await stage.cluster.patch('deployments', 'web', { spec: { replicas } });
}

/** The kubectl command that is equivalent to `createService`. */
export const createServiceCommand = `kubectl create service clusterip web --tcp=${servicePort}:8080`;

/** Creates the `web` Service for the Deployment's Pods and returns its cluster IP. */
export async function createService({ cluster }: Stage): Promise<string> {
  const spec = { selector: { app: 'web' }, ports: [{ port: servicePort, targetPort: 8080 }] };
  await cluster.create('services', { metadata: { name: 'web' }, spec } satisfies Service);
  const [service] = await cluster.list('services');
  return service!.spec!.clusterIP!;
}

/** Waits until exactly `count` Pods are ready, and returns them. */
export function awaitReady(stage: Stage, count: number): Promise<Stored<Pod>[]> {
  return stage.until(plural('{count} ready Pod', '{count} ready Pods', count), async () => {
    const pods = await stage.cluster.list('pods');
    const ready = pods.filter((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp);
    return ready.length === count && ready;
  });
}
