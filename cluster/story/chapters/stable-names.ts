import { isPodReady, type Pod, type StatefulSet, type Stored } from 'course/kit';
import { joinWithAnd, msg, t } from '#simulation';
import type { StoryCluster } from '../story-cluster.ts';
import type { Chapter } from './chapter.ts';

const first = 'store-0';
const second = 'store-1';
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

export const stableNames: Chapter = {
  title: msg('Pods with stable names'),
  start({ you }) {
    you.create('statefulsets', statefulSet);
    return [
      t(
        'You create a StatefulSet named store with 2 Pods running postgres:17. They must be named {first} and {second}, and {first} must be ready first.',
        { first, second },
      ),
    ];
  },
  describePending: describePendingStore,
  findViolation(cluster) {
    const pods = listStorePods(cluster);
    const isFirstReady = pods.some((pod) => pod.metadata.name === first && isPodReady(pod));
    return pods.some(({ metadata }) => metadata.name === second) && !isFirstReady
      ? t('{second} was created before {first} was ready', { second, first })
      : undefined;
  },
  timeoutSeconds: 60,
};

export const sameName: Chapter = {
  title: msg('A replacement keeps the name'),
  start({ you }) {
    you.delete('pods', 'default', first);
    return [
      t(
        "You delete {pod}. Its replacement must have the same name, so it can't be created until the old Pod is gone.",
        { pod: first },
      ),
    ];
  },
  describePending: describePendingStore,
  timeoutSeconds: 90,
};

/** Describes what's pending until both Pods are ready. */
function describePendingStore(cluster: StoryCluster): string | undefined {
  const ready = listStorePods(cluster)
    .filter((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp)
    .map(({ metadata }) => metadata.name);
  return ready.sort().join() === `${first},${second}`
    ? undefined
    : t('{first} and {second} should be ready, but the ready store Pods are: {ready}', {
        first,
        second,
        ready: joinWithAnd(ready) || t('pods::none'),
      });
}

function listStorePods({ you }: StoryCluster): Stored<Pod>[] {
  return you.list('pods', 'default', { labelSelector: 'app=store' }).items;
}
