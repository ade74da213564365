// An independent model of a rolling update. It moves one Pod at a time, whereas the reference
// solution uses arithmetic.

/** A Deployment's replica count and rolling update limits. */
export interface RollingUpdate {
  readonly replicas: number;
  readonly surge: number | string;
  readonly unavailable: number | string;
}

/** The parts of a ReplicaSet that affect scaling. */
export interface ModelReplicaSet {
  readonly name: string;
  readonly size: number;
  readonly available: number;
  /** The creation time, in seconds. */
  readonly at: number;
}

/**
 * Returns the maximum number of Pods and the minimum that must be available, using only integer
 * arithmetic.
 */
export function getLimits({ replicas, surge, unavailable }: RollingUpdate): {
  maxPods: number;
  minAvailable: number;
} {
  let maxSurge = toHundredthsOfPods(surge, replicas) / 100n;
  if (maxSurge * 100n < toHundredthsOfPods(surge, replicas)) maxSurge += 1n;
  let maxUnavailable = toHundredthsOfPods(unavailable, replicas) / 100n;
  if (maxSurge + maxUnavailable === 0n) maxUnavailable = 1n;
  return {
    maxPods: replicas + Number(maxSurge),
    minAvailable: Math.max(0, replicas - Number(maxUnavailable)),
  };
}

function toHundredthsOfPods(value: number | string, replicas: number): bigint {
  if (typeof value === 'number') return BigInt(value) * 100n;
  return BigInt(value.replace('%', '')) * BigInt(replicas);
}

/** Returns the new ReplicaSet's size by adding one Pod at a time while the limits allow. */
export function modelNewSize(
  rolling: RollingUpdate,
  currentSize: number,
  olds: readonly ModelReplicaSet[],
): number {
  let size = currentSize;
  while (size > rolling.replicas) size -= 1;
  const { maxPods } = getLimits(rolling);
  while (size < rolling.replicas && size + totalSize(olds) < maxPods) size += 1;
  return size;
}

/** Returns the old ReplicaSets' sizes by removing one Pod at a time while the limits allow. */
export function modelOldSizes(
  rolling: RollingUpdate,
  young: ModelReplicaSet,
  olds: readonly ModelReplicaSet[],
): Record<string, number> {
  const { minAvailable } = getLimits(rolling);
  const sizes = new Map(olds.map(({ name, size }) => [name, size]));
  let budget = young.available + totalSize(olds) - minAvailable;
  let spare = [young, ...olds].reduce((sum, { available }) => sum + available, 0) - minAvailable;
  if (budget <= 0) return Object.fromEntries(sizes);
  const byAge = [...olds].sort((a, b) => a.at - b.at || (a.name < b.name ? -1 : 1));
  for (const { name, size, available } of byAge)
    for (
      let unavailable = size - available;
      unavailable > 0 && budget > 0;
      unavailable -= 1, budget -= 1
    )
      sizes.set(name, sizes.get(name)! - 1);
  for (const { name } of byAge)
    for (; spare > 0 && sizes.get(name)! > 0; spare -= 1) sizes.set(name, sizes.get(name)! - 1);
  return Object.fromEntries(sizes);
}

export function totalSize(sets: readonly { size: number }[]): number {
  return sets.reduce((sum, { size }) => sum + size, 0);
}
