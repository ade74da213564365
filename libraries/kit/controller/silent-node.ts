import { deepEqual } from '../equality.ts';
import type { Node, NodeCondition, Pod, Stored } from '../kubernetes.ts';
import { formatTime } from '../time.ts';

/** The conditions that only the kubelet can report. Other components set NetworkUnavailable. */
const kubeletConditions = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

const stoppedPosting = {
  status: 'Unknown',
  reason: 'NodeStatusUnknown',
  message: 'Kubelet stopped posting node status.',
};
const neverPosted = {
  status: 'Unknown',
  reason: 'NodeStatusNeverUpdated',
  message: 'Kubelet never posted node status.',
};

/**
 * Returns the conditions for a node that has stopped reporting. The kubelet's conditions become Unknown.
 * Upstream: kubernetes v1.32, pkg/controller/nodelifecycle/node_lifecycle_controller.go, tryUpdateNodeHealth.
 */
export function silentConditions(node: Stored<Node>, now: number): NodeCondition[] {
  const lastTransitionTime = formatTime(now);
  const before = node.status?.conditions ?? [];
  const updated = before.map((condition) =>
    kubeletConditions.includes(condition.type) && condition.status !== 'Unknown'
      ? { ...condition, ...stoppedPosting, lastTransitionTime }
      : condition,
  );
  const lastHeartbeatTime = node.metadata.creationTimestamp;
  const missing = kubeletConditions.filter(
    (required) => !before.some(({ type }) => type === required),
  );
  return [
    ...updated,
    ...missing.map((type) => ({ type, ...neverPosted, lastHeartbeatTime, lastTransitionTime })),
  ];
}

/** Returns a copy of the Pod marked as not ready, or undefined if it already wasn't ready. */
export function markedNotReady(pod: Stored<Pod>, now: number): Stored<Pod> | undefined {
  const before = pod.status?.conditions ?? [];
  const conditions = before.map((each) =>
    each.type === 'Ready' && each.status === 'True'
      ? { ...each, status: 'False', lastTransitionTime: formatTime(now) }
      : each,
  );
  if (deepEqual(conditions, before)) return undefined;
  return { ...pod, status: { ...pod.status, conditions } };
}
