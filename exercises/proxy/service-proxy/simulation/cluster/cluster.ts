import { type Choice, nextAfter, t } from '#simulation';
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

  return [
    ...pods.map((pod) => podChange(cluster, pod)),
    {
      id: 'services',
      label: t('run {count} Services', { count: size }),
      cluster: { ...cluster, services: size },
      sentence: t('There are now {count} Services.', { count: size }),
    },
    {
      id: 'policy',
      label: `externalTrafficPolicy: ${policy}`,
      cluster: { ...cluster, externalPolicy: policy },
      sentence:
        policy === 'Local'
          ? t(
              'With externalTrafficPolicy: Local, only Pods on this node can receive external connections.',
            )
          : t('With externalTrafficPolicy: Cluster, all Pods can receive external connections.'),
    },
  ];
}

function podChange(cluster: Cluster, pod: WebPod): ClusterChange {
  const { name } = pod;
  const state = nextAfter(podStates, pod.state);
  const { label, sentence } = {
    ready: {
      label: t('make Pod {name} ready', { name }),
      sentence: t('{name} is now ready, and its slice has been updated.', { name }),
    },
    gone: {
      label: t('remove Pod {name}', { name }),
      sentence: t('{name} is gone, and so is its entry in the slice.', { name }),
    },
    'not ready': {
      label: t('bring Pod {name} back', { name }),
      sentence: t('{name} is back but not ready yet, and its slice lists it as not ready.', {
        name,
      }),
    },
  }[state];
  const pods = cluster.pods.map((each) => (each === pod ? { ...pod, state } : each));
  return {
    id: `pod-${name}`,
    label,
    target: `Pod ${name}`,
    sentence,
    cluster: { ...cluster, pods },
  };
}
