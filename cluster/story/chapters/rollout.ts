import { whatTheDeploymentLacks } from './connections.ts';
import type { Scene } from './scene.ts';
import { edit, podsOf, readyPods } from './view.ts';
import { webDeployment } from './web.ts';

const image = 'nginx:1.28';

export const rollout: Scene = {
  title: 'Rolling out a new image',
  begin(cluster) {
    edit(cluster, { template: webDeployment(image).spec!.template });
    return [
      `You change the Deployment's image to ${image}. By default, a rollout allows 25% of the Pods to be unavailable (rounded down) and 25% extra (rounded up). Here, that means at least 3 ready Pods and at most 4 in total.`,
    ];
  },
  missing: whatTheDeploymentLacks,
  wrong(cluster) {
    const living = podsOf(cluster).filter(({ metadata }) => !metadata.deletionTimestamp).length;
    if (living > 4) return `there are ${living} Pods at once, but the limit is 4`;
    const ready = readyPods(cluster).length;
    if (ready < 3)
      return `the number of ready Pods dropped to ${ready}, but it must never be below 3`;
    return undefined;
  },
  patience: 120,
};
