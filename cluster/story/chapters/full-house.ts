import { whatTheDeploymentLacks } from './connections.ts';
import type { Scene } from './scene.ts';
import { edit, podsOf, readyPods } from './view.ts';

const wanted = 9;
/** Each node has two CPUs, each Pod asks for half of one. */
const room = 8;

export const fullHouse: Scene = {
  title: 'The cluster runs out of room',
  begin(cluster) {
    edit(cluster, { replicas: wanted });
    return [
      `You scale up to ${wanted} Pods, each requesting half a CPU. The two nodes have two CPUs each, so only ${room} Pods fit.`,
    ];
  },
  missing(cluster) {
    const waiting = podsOf(cluster).filter(({ spec }) => !spec?.nodeName);
    const ready = readyPods(cluster).length;
    if (ready === room && waiting.length === 1) return undefined;
    return `the cluster has ${ready} ready and ${waiting.length} unscheduled Pods instead of ${room} and 1`;
  },
  patience: 60,
};

export const enough: Scene = {
  title: 'Scaling back down',
  begin(cluster) {
    edit(cluster, { replicas: 3 });
    return [
      'You scale back down to 3 Pods, so 6 have to go. The Pod without a node goes first. Since both nodes are equally full, the Pods that became ready most recently go next.',
    ];
  },
  missing: whatTheDeploymentLacks,
  patience: 90,
};
