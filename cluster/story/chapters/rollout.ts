import { msg, t } from '#simulation';
import type { Chapter } from './chapter.ts';
import { describePendingDeployment } from './connections.ts';
import { webDeployment } from './web-objects.ts';
import { editDeployment, listReadyPods, listWebPods } from './web-state.ts';

const image = 'nginx:1.28';

export const rollout: Chapter = {
  title: msg('Rolling out a new image'),
  start(cluster) {
    editDeployment(cluster, { template: webDeployment(image).spec!.template });
    return [
      t(
        "You change the Deployment's image to {image}. By default, a rollout allows 25% of the Pods to be unavailable (rounded down) and 25% extra (rounded up). Here, that means at least 3 ready Pods and at most 4 in total.",
        { image },
      ),
    ];
  },
  describePending: describePendingDeployment,
  findViolation(cluster) {
    const active = listWebPods(cluster).filter(
      ({ metadata }) => !metadata.deletionTimestamp,
    ).length;
    if (active > 4) return t('there are {active} Pods at once, but the limit is 4', { active });
    const ready = listReadyPods(cluster).length;
    if (ready < 3)
      return t('the number of ready Pods dropped to {ready}, but it must never be below 3', {
        ready,
      });
    return undefined;
  },
  timeoutSeconds: 120,
};
