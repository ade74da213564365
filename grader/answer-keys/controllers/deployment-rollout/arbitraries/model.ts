// The model counts Pod by Pod, where the reference computes.

/** A rolling update between two Deployments' worth of Pods. */
export interface Rolling {
  readonly replicas: number;
  readonly surge: number | string;
  readonly unavailable: number | string;
}

/** A ReplicaSet: all that the sizes depend on. */
export interface Group {
  readonly name: string;
  readonly size: number;
  readonly available: number;
  /** When it was created, in seconds. */
  readonly at: number;
}

/** The most Pods that there may be, and the fewest that must be available. In whole numbers only. */
export function findLimits({ replicas, surge, unavailable }: Rolling): {
  most: number;
  least: number;
} {
  let above = countHundredths(surge, replicas) / 100n;
  if (above * 100n < countHundredths(surge, replicas)) above += 1n;
  let below = countHundredths(unavailable, replicas) / 100n;
  if (above + below === 0n) below = 1n;
  return { most: replicas + Number(above), least: Math.max(0, replicas - Number(below)) };
}

function countHundredths(value: number | string, replicas: number): bigint {
  if (typeof value === 'number') return BigInt(value) * 100n;
  return BigInt(value.replace('%', '')) * BigInt(replicas);
}

/** Adds one Pod after the other as long as one may be added. */
export function grow(rolling: Rolling, young: number, olds: readonly Group[]): number {
  let size = young;
  while (size > rolling.replicas) size -= 1;
  const { most } = findLimits(rolling);
  while (size < rolling.replicas && size + addSizes(olds) < most) size += 1;
  return size;
}

/** Takes one Pod after the other as long as one may be taken. */
export function shrink(
  rolling: Rolling,
  young: Group,
  olds: readonly Group[],
): Record<string, number> {
  const { least } = findLimits(rolling);
  const sizes = new Map(olds.map(({ name, size }) => [name, size]));
  let budget = young.available + addSizes(olds) - least;
  let spare = [young, ...olds].reduce((sum, { available }) => sum + available, 0) - least;
  if (budget <= 0) return Object.fromEntries(sizes);
  const byAge = [...olds].sort((a, b) => a.at - b.at || (a.name < b.name ? -1 : 1));
  for (const { name, size, available } of byAge)
    for (let useless = size - available; useless > 0 && budget > 0; useless -= 1, budget -= 1)
      sizes.set(name, sizes.get(name)! - 1);
  for (const { name } of byAge)
    for (; spare > 0 && sizes.get(name)! > 0; spare -= 1) sizes.set(name, sizes.get(name)! - 1);
  return Object.fromEntries(sizes);
}

/** The sum of their sizes. */
export function addSizes(groups: readonly { size: number }[]): number {
  return groups.reduce((sum, { size }) => sum + size, 0);
}
