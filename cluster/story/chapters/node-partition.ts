import type { Chapter } from './chapter.ts';
import {
  describeConnections,
  describePendingConnections,
  describePendingDeployment,
} from './connections.ts';
import { listReadyPods, listWebPods } from './web-state.ts';

const lostNode = 'node-2';

export const nodePartition: Chapter = {
  title: 'A node loses its network',
  start({ machines }) {
    machines.find(({ name }) => name === lostNode)!.disconnect();
    return [
      `You unplug ${lostNode}'s network cable. Its containers keep running, but the rest of the cluster stops hearing from it.`,
    ];
  },
  describePending(cluster) {
    const elsewhere = listReadyPods(cluster).filter(({ spec }) => spec?.nodeName !== lostNode);
    if (elsewhere.length !== 3) return `${elsewhere.length} of 3 Pods are ready on the other node`;
    return describePendingConnections(cluster, elsewhere);
  },
  summarize(cluster) {
    const stuck = listWebPods(cluster).filter(({ metadata }) => metadata.deletionTimestamp);
    const [pods, ended] =
      stuck.length === 1
        ? [`Pod on ${lostNode} is`, 'its kubelet can confirm that it has']
        : [`${stuck.length} Pods on ${lostNode} are`, 'their kubelet can confirm that they have'];
    return [
      `${describeConnections(cluster)} The ${pods} still listed as Terminating, because only ${ended} stopped.`,
    ];
  },
  timeoutSeconds: 600,
  idleRoundSeconds: 5,
};

export const nodeReturns: Chapter = {
  title: 'The node comes back',
  start({ machines }) {
    machines.find(({ name }) => name === lostNode)!.reconnect();
    return [`You plug ${lostNode} back in.`];
  },
  describePending(cluster) {
    const { spec } = cluster.you.get('nodes', '', lostNode);
    if (spec?.taints?.length) return `${lostNode} still has taints`;
    return describePendingDeployment(cluster);
  },
  timeoutSeconds: 120,
};
