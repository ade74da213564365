import { isPodReady, type Pod, type StatefulSet, type Stored } from 'course/kit';
import type { StoryCluster } from '../story-cluster.ts';
import type { Scene } from './scene.ts';

const [first, second] = ['store-0', 'store-1'] as const;
const labels = { app: 'store' };

const statefulSet: StatefulSet = {
  metadata: { name: 'store' },
  spec: {
    serviceName: 'store',
    replicas: 2,
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: { containers: [{ name: 'postgres', image: 'postgres:17' }] },
    },
  },
};

export const keepNames: Scene = {
  title: 'Pods with stable names',
  begin({ you }) {
    you.create('statefulsets', statefulSet);
    return [
      `You create a StatefulSet named store with 2 Pods running postgres:17. They must be named ${first} and ${second}, and ${first} must be ready first.`,
    ];
  },
  missing: whatTheStoreLacks,
  wrong(cluster) {
    const pods = podsOfTheStore(cluster);
    const isFirstReady = pods.some((pod) => pod.metadata.name === first && isPodReady(pod));
    return pods.some(({ metadata }) => metadata.name === second) && !isFirstReady
      ? `${second} was created before ${first} was ready`
      : undefined;
  },
  patience: 60,
};

export const sameName: Scene = {
  title: 'A replacement keeps the name',
  begin({ you }) {
    you.delete('pods', 'default', first);
    return [
      `You delete ${first}. Its replacement must have the same name, so it can't be created until the old Pod is gone.`,
    ];
  },
  missing: whatTheStoreLacks,
  patience: 90,
};

/** What is missing until both Pods are ready. */
function whatTheStoreLacks(cluster: StoryCluster): string | undefined {
  const ready = podsOfTheStore(cluster)
    .filter((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp)
    .map(({ metadata }) => metadata.name);
  return ready.sort().join() === `${first},${second}`
    ? undefined
    : `${first} and ${second} should be ready, but the ready store Pods are: ${ready.join(' and ') || 'none'}`;
}

function podsOfTheStore({ you }: StoryCluster): Stored<Pod>[] {
  return you.list('pods', 'default', { labelSelector: 'app=store' }).items;
}
