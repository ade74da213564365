import type { Node, Taint } from '../kubernetes.ts';
import { formatTime } from '../time.ts';

const notReady = 'node.kubernetes.io/not-ready';
const unreachable = 'node.kubernetes.io/unreachable';
const unschedulable = 'node.kubernetes.io/unschedulable';

/** Maps a condition and its status to the corresponding taint key. */
const taintKeys: ReadonlyMap<string, string> = new Map([
  ['Ready False', notReady],
  ['Ready Unknown', unreachable],
  ['MemoryPressure True', 'node.kubernetes.io/memory-pressure'],
  ['DiskPressure True', 'node.kubernetes.io/disk-pressure'],
  ['PIDPressure True', 'node.kubernetes.io/pid-pressure'],
  ['NetworkUnavailable True', 'node.kubernetes.io/network-unavailable'],
]);
const managedKeys = [unschedulable, ...taintKeys.values()];

/**
 * Returns the NoSchedule taints that a node's conditions and `spec.unschedulable` call for, along with all its other
 * taints.
 * Upstream: kubernetes v1.32, pkg/controller/nodelifecycle/node_lifecycle_controller.go, doNoScheduleTaintingPass.
 */
export function withConditionTaints(node: Node): Taint[] {
  const conditions = node.status?.conditions ?? [];
  const desiredKeys = conditions.flatMap(
    ({ type, status }) => taintKeys.get(`${type} ${status}`) ?? [],
  );
  if (node.spec?.unschedulable) desiredKeys.push(unschedulable);
  const kept = (node.spec?.taints ?? []).filter(
    ({ key, effect }) =>
      effect !== 'NoSchedule' || !managedKeys.includes(key) || desiredKeys.includes(key),
  );
  const existingKeys = kept.filter(({ effect }) => effect === 'NoSchedule').map(({ key }) => key);
  const added = desiredKeys.filter((key) => !existingKeys.includes(key));
  return [...kept, ...added.map((key) => ({ key, effect: 'NoSchedule' }))];
}

/** An eviction taint is a NoExecute taint whose key reflects the `Ready` condition. */
function isEvictionTaint({ key, effect }: Taint): boolean {
  return effect === 'NoExecute' && (key === notReady || key === unreachable);
}

/** Reports whether the node has a `not-ready` or `unreachable` NoExecute taint. */
export function hasEvictionTaint({ spec }: Node): boolean {
  return (spec?.taints ?? []).some(isEvictionTaint);
}

/** Returns the node's taints without its eviction taint. */
export function withoutEvictionTaint({ spec }: Node): Taint[] {
  return (spec?.taints ?? []).filter((taint) => !isEvictionTaint(taint));
}

/** Returns the node's taints with the eviction taint that matches `Ready`, and without the other one. */
export function withEvictionTaint(node: Node, now: number): Taint[] {
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  const key = taintKeys.get(`Ready ${ready}`);
  if (!key) return node.spec?.taints ?? [];
  const existing = node.spec?.taints?.find((taint) => isEvictionTaint(taint) && taint.key === key);
  const taint = existing ?? { key, effect: 'NoExecute', timeAdded: formatTime(now) };
  return [...withoutEvictionTaint(node), taint];
}
