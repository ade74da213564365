import {
  maxNodeScore,
  type Node,
  type Pod,
  type Status,
  type Taint,
  type Toleration,
} from 'course/kit';

/** Provided: a Pod that tolerates this taint may run on a cordoned node, even if the node doesn't have the taint. */
const unschedulableTaint: Taint = {
  key: 'node.kubernetes.io/unschedulable',
  effect: 'NoSchedule',
};

/** An empty effect or key matches anything. An empty operator means Equal, and an empty value is compared like any other. */
export function toleratesTaint(toleration: Toleration, taint: Taint): boolean {
  const { effect, key, operator, value } = toleration;
  if (effect && effect !== taint.effect) return false;
  if (key && key !== taint.key) return false;
  switch (operator || 'Equal') {
    case 'Exists':
      return true;
    case 'Equal':
      return (value ?? '') === (taint.value ?? '');
    default:
      return false;
  }
}

/** The reason names the first untolerated taint that keeps the Pod off the node. */
export function filterTaints(pod: Pod, node: Node): Status {
  const taint = taintsOf(node).find((each) => forbids(each) && !tolerated(pod, each));
  return taint
    ? rejected(`node(s) had untolerated taint {${taint.key}: ${taint.value ?? ''}}`)
    : fits;
}

/** This field predates taints. It acts as if the node had the equivalent taint. */
export function filterUnschedulable(pod: Pod, node: Node): Status {
  return node.spec?.unschedulable && !tolerated(pod, unschedulableTaint)
    ? rejected('node(s) were unschedulable')
    : fits;
}

/** The node with the most untolerated taints sets the scale and scores 0. */
export function scoreTaints(pod: Pod, nodes: readonly Node[]): number[] {
  const counts = nodes.map(
    (node) => taintsOf(node).filter((taint) => discourages(taint) && !tolerated(pod, taint)).length,
  );
  const highest = Math.max(...counts);
  // As upstream does, round the fraction down before subtracting it.
  return counts.map((count) =>
    highest === 0 ? maxNodeScore : maxNodeScore - Math.floor((maxNodeScore * count) / highest),
  );
}

const fits: Status = { code: 'Success', reasons: [] };

/** Unresolvable, because evicting Pods doesn't remove a taint. Preemption will skip this node. */
function rejected(reason: string): Status {
  return { code: 'UnschedulableAndUnresolvable', reasons: [reason] };
}

function tolerated(pod: Pod, taint: Taint): boolean {
  return (pod.spec?.tolerations ?? []).some((toleration) => toleratesTaint(toleration, taint));
}

function forbids({ effect }: Taint): boolean {
  return effect === 'NoSchedule' || effect === 'NoExecute';
}

function discourages({ effect }: Taint): boolean {
  return effect === 'PreferNoSchedule';
}

function taintsOf(node: Node): readonly Taint[] {
  return node.spec?.taints ?? [];
}
