import { type Choice, nextAfter } from '#simulation';
import { initialPods, podStates, type WebPod } from './web-pods.ts';

/** The cluster state that affects the web Service. */
export interface Cluster {
  /** The number of Services. */
  readonly services: number;
  readonly pods: readonly WebPod[];
  /**
   * Whether node port connections can go to any Pod, or only to Pods on the node that received
   * them.
   */
  readonly externalPolicy: 'Cluster' | 'Local';
}

export const initialCluster: Cluster = {
  services: 5,
  pods: initialPods,
  externalPolicy: 'Cluster',
};

/** A change that the user can make, and the resulting cluster. */
export interface ClusterChange extends Choice {
  readonly cluster: Cluster;
  /** Describes the cluster after the change. */
  readonly sentence: string;
}

/** Returns the available changes. Each one cycles a Pod or a setting to its next state. */
export function clusterChanges(cluster: Cluster): ClusterChange[] {
  const { pods, services, externalPolicy } = cluster;
  const size = nextAfter([5, 50, 500], services);
  const policy = externalPolicy === 'Local' ? 'Cluster' : 'Local';
  const allowed = policy === 'Local' ? 'only Pods on this node' : 'all Pods';
  return [
    ...pods.map((pod) => podChange(cluster, pod)),
    {
      id: 'services',
      label: `run ${size} Services`,
      cluster: { ...cluster, services: size },
      sentence: `There are now ${size} Services.`,
    },
    {
      id: 'policy',
      label: `externalTrafficPolicy: ${policy}`,
      cluster: { ...cluster, externalPolicy: policy },
      sentence: `With externalTrafficPolicy: ${policy}, ${allowed} can receive external connections.`,
    },
  ];
}

function podChange(cluster: Cluster, pod: WebPod): ClusterChange {
  const { name } = pod;
  const state = nextAfter(podStates, pod.state);
  const { label, sentence } = {
    ready: {
      label: `make Pod ${name} ready`,
      sentence: `${name} is now ready, and its slice has been updated.`,
    },
    gone: {
      label: `remove Pod ${name}`,
      sentence: `${name} is gone, and so is its entry in the slice.`,
    },
    'not ready': {
      label: `bring Pod ${name} back`,
      sentence: `${name} is back but not ready yet, and its slice lists it as not ready.`,
    },
  }[state];
  const pods = cluster.pods.map((each) => (each === pod ? { ...pod, state } : each));
  return { id: `pod-${name}`, label, sentence, cluster: { ...cluster, pods } };
}
