import type { Chapter } from './chapter.ts';
import { describePendingDeployment } from './connections.ts';
import { webDeployment } from './web-objects.ts';
import { editDeployment, listReadyPods, listWebPods } from './web-state.ts';

const image = 'nginx:1.28';

export const rollout: Chapter = {
  title: 'Rolling out a new image',
  start(cluster) {
    editDeployment(cluster, { template: webDeployment(image).spec!.template });
    return [
      `You change the Deployment's image to ${image}. By default, a rollout allows 25% of the Pods to be unavailable (rounded down) and 25% extra (rounded up). Here, that means at least 3 ready Pods and at most 4 in total.`,
    ];
  },
  describePending: describePendingDeployment,
  findViolation(cluster) {
    const active = listWebPods(cluster).filter(
      ({ metadata }) => !metadata.deletionTimestamp,
    ).length;
    if (active > 4) return `there are ${active} Pods at once, but the limit is 4`;
    const ready = listReadyPods(cluster).length;
    if (ready < 3)
      return `the number of ready Pods dropped to ${ready}, but it must never be below 3`;
    return undefined;
  },
  timeoutSeconds: 120,
};
