import { msg, t } from '#simulation';
import type { Chapter } from './chapter.ts';
import { describePendingDeployment } from './connections.ts';
import { editDeployment, listReadyPods, listWebPods } from './web-state.ts';

const replicas = 9;
/** Each node has two CPUs, and each Pod requests half of one. */
const capacity = 8;

export const outOfCapacity: Chapter = {
  title: msg('The cluster runs out of room'),
  start(cluster) {
    editDeployment(cluster, { replicas });
    return [
      t(
        'You scale up to {replicas} Pods, each requesting half a CPU. The two nodes have two CPUs each, so only {capacity} Pods fit.',
        { replicas, capacity },
      ),
    ];
  },
  describePending(cluster) {
    const waiting = listWebPods(cluster).filter(({ spec }) => !spec?.nodeName);
    const ready = listReadyPods(cluster).length;
    if (ready === capacity && waiting.length === 1) return undefined;
    return t(
      'the cluster has {ready} ready and {waiting} unscheduled Pods instead of {capacity} and 1',
      { ready, waiting: waiting.length, capacity },
    );
  },
  timeoutSeconds: 60,
};

export const scaleDown: Chapter = {
  title: msg('Scaling back down'),
  start(cluster) {
    editDeployment(cluster, { replicas: 3 });
    return [
      t(
        'You scale back down to 3 Pods, so 6 have to go. The Pod without a node goes first. Since both nodes are equally full, the Pods that became ready most recently go next.',
      ),
    ];
  },
  describePending: describePendingDeployment,
  timeoutSeconds: 90,
};
