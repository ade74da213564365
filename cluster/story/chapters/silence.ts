import { connections, whatConnectionsMiss, whatTheDeploymentLacks } from './connections.ts';
import type { Scene } from './scene.ts';
import { podsOf, readyPods } from './view.ts';

const lost = 'node-2';

export const silence: Scene = {
  title: 'A node loses its network',
  begin({ machines }) {
    machines.find(({ name }) => name === lost)!.cut();
    return [
      `You unplug ${lost}'s network cable. Its containers keep running, but the rest of the cluster stops hearing from it.`,
    ];
  },
  missing(cluster) {
    const elsewhere = readyPods(cluster).filter(({ spec }) => spec?.nodeName !== lost);
    if (elsewhere.length !== 3) return `${elsewhere.length} of 3 Pods are ready on the other node`;
    return whatConnectionsMiss(cluster, elsewhere);
  },
  end(cluster) {
    const stuck = podsOf(cluster).filter(({ metadata }) => metadata.deletionTimestamp);
    const [pods, ended] =
      stuck.length === 1
        ? [`Pod on ${lost} is`, 'its kubelet can confirm that it has']
        : [`${stuck.length} Pods on ${lost} are`, 'their kubelet can confirm that they have'];
    return [
      `${connections(cluster)} The ${pods} still listed as Terminating, because only ${ended} stopped.`,
    ];
  },
  patience: 600,
  pace: 5,
};

export const comingBack: Scene = {
  title: 'The node comes back',
  begin({ machines }) {
    machines.find(({ name }) => name === lost)!.join();
    return [`You plug ${lost} back in.`];
  },
  missing(cluster) {
    const { spec } = cluster.you.get('nodes', '', lost);
    if (spec?.taints?.length) return `${lost} still has taints`;
    return whatTheDeploymentLacks(cluster);
  },
  patience: 120,
};
