import { getReadyStatus } from '#small-cluster';
import type { Chapter } from './chapter.ts';

export const nodesJoin: Chapter = {
  title: 'Two machines become nodes',
  start(cluster) {
    for (const machine of cluster.machines) machine.switchOn();
    return ['You start a kubelet on each of two machines, node-1 and node-2.'];
  },
  describePending({ you }) {
    const ready = you.list('nodes').items.filter((node) => getReadyStatus(node) === 'True');
    if (ready.length < 2) return `${ready.length} of 2 nodes are ready`;
    const tainted = ready.find(({ spec }) => spec?.taints?.length);
    return tainted && `${tainted.metadata.name} is ready, but still has taints`;
  },
  isPrelude: true,
  timeoutSeconds: 60,
};
