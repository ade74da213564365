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

/**
 * The scheduler's own predicates, so that a DaemonSet doesn't create Pods that the scheduler would
 * reject.
 */
export interface PlacementRules {
  /** Whether a node satisfies the Pod's node selector and node affinity. */
  readonly matchesNode: (pod: Pod, node: Node) => boolean;
  readonly tolerates: TolerationMatcher;
}

/**
 * Evaluates a node for a DaemonSet's Pod spec: whether it's selected, and which of its taints
 * aren't tolerated.
 */
export function toDaemonNode(spec: PodSpec, node: Stored<Node>, rules: PlacementRules): DaemonNode {
  const { name } = node.metadata;
  const tolerations = getDaemonPodTolerations(spec);
  const matchesNodeName = !spec.nodeName || spec.nodeName === name;
  return {
    name,
    isChosen: matchesNodeName && rules.matchesNode({ spec }, node),
    taints: (node.spec?.taints ?? []).filter(
      (taint) => !tolerations.some((toleration) => rules.tolerates(toleration, taint)),
    ),
  };
}

/**
 * Returns the template's tolerations plus the ones that all daemon Pods get for node conditions.
 * Upstream: kubernetes pkg/controller/daemon/util/daemonset_util.go,
 * AddOrUpdateDaemonPodTolerations.
 */
export function getDaemonPodTolerations({ tolerations = [], hostNetwork }: PodSpec): Toleration[] {
  const added = [
    ...['not-ready', 'unreachable'].map((condition) => createToleration(condition, 'NoExecute')),
    ...['disk-pressure', 'memory-pressure', 'pid-pressure', 'unschedulable'].map((condition) =>
      createToleration(condition, 'NoSchedule'),
    ),
    ...(hostNetwork ? [createToleration('network-unavailable', 'NoSchedule')] : []),
  ];
  const isNew = (toleration: Toleration) =>
    !tolerations.some((existing) => deepEqual(existing, toleration));
  return [...tolerations, ...added.filter(isNew)];
}

function createToleration(condition: string, effect: string): Toleration {
  return { key: `node.kubernetes.io/${condition}`, operator: 'Exists', effect };
}
