import { type Choice, nextAfter } from '#simulation';
import { firstPods, podStates, type WebPod } from './web-pods.ts';

/** What there is in the cluster, as far as it matters to web. */
export interface Cluster {
  /** How many Services there are. */
  readonly services: number;
  readonly pods: readonly WebPod[];
  /** Which Pods may get connections to the node port: all, or only those on the node that was called. */
  readonly externalPolicy: 'Cluster' | 'Local';
}

export const firstCluster: Cluster = { services: 5, pods: firstPods, externalPolicy: 'Cluster' };

/** Something that the reader may change about the cluster. */
export interface ClusterChange extends Choice {
  readonly cluster: Cluster;
  /** What it is like then. */
  readonly sentence: string;
}

/** The next state of each thing in turn. */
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
