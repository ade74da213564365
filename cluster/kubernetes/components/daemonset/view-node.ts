import {
  deepEqual,
  type Node,
  type Pod,
  type PodSpec,
  type Stored,
  type Toleration,
  type TolerationMatcher,
} from 'course/kit';
import type { DaemonNode } from '#exercise/controllers/daemonset';

/** The scheduler's own rules: a DaemonSet wants no Pod where the scheduler would refuse it. */
export interface PlacementRules {
  /** Whether a node has what the Pod's node selector and node affinity ask for. */
  readonly matchesNode: (pod: Pod, node: Node) => boolean;
  readonly tolerates: TolerationMatcher;
}

/** A node, as a DaemonSet with such Pods sees it. */
export function viewNode(spec: PodSpec, node: Stored<Node>, rules: PlacementRules): DaemonNode {
  const { name } = node.metadata;
  const tolerations = tolerationsOf(spec);
  const isNamed = !spec.nodeName || spec.nodeName === name;
  return {
    name,
    isChosen: isNamed && rules.matchesNode({ spec }, node),
    taints: (node.spec?.taints ?? []).filter(
      (taint) => !tolerations.some((toleration) => rules.tolerates(toleration, taint)),
    ),
  };
}

/**
 * The tolerations of a DaemonSet's Pods: those of the template, and some for troubles of a node that they put up with.
 * Upstream: kubernetes pkg/controller/daemon/util/daemonset_util.go, AddOrUpdateDaemonPodTolerations.
 */
export function tolerationsOf({ tolerations = [], hostNetwork }: PodSpec): Toleration[] {
  const added = [
    ...['not-ready', 'unreachable'].map((trouble) => tolerate(trouble, 'NoExecute')),
    ...['disk-pressure', 'memory-pressure', 'pid-pressure', 'unschedulable'].map((trouble) =>
      tolerate(trouble, 'NoSchedule'),
    ),
    ...(hostNetwork ? [tolerate('network-unavailable', 'NoSchedule')] : []),
  ];
  const isNew = (toleration: Toleration) => !tolerations.some((own) => deepEqual(own, toleration));
  return [...tolerations, ...added.filter(isNew)];
}

function tolerate(trouble: string, effect: string): Toleration {
  return { key: `node.kubernetes.io/${trouble}`, operator: 'Exists', effect };
}
