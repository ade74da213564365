import {
  getLimits,
  type ModelReplicaSet,
  type RollingUpdate,
  totalSize,
} from '../arbitraries/model.ts';

/** Models proportional scaling in the middle of a rolling update, using only integer arithmetic. */
export function modelProportionalSizes(
  rolling: RollingUpdate,
  sets: readonly (ModelReplicaSet & { readonly max?: number })[],
  running: number,
): Record<string, number> {
  const targetTotal = rolling.replicas && getLimits(rolling).maxPods;
  const isScalingUp = targetTotal > totalSize(sets);
  const ordered = [...sets].sort((a, b) => {
    const ageOrder = a.at - b.at || (a.name < b.name ? -1 : 1);
    return b.size - a.size || (isScalingUp ? -ageOrder : ageOrder);
  });
  const sizes = ordered.map(({ size }) => size);
  const remainder = () => targetTotal - sizes.reduce((sum, size) => sum + size, 0);
  for (const [i, { size, max }] of ordered.entries()) {
    if (remainder() === 0) continue;
    const previousMax = max || running;
    const proportionalSize =
      previousMax === 0
        ? size
        : Math.floor((2 * size * targetTotal + previousMax) / (2 * previousMax));
    const share = (targetTotal === 0 ? 0 : proportionalSize) - size;
    sizes[i] = size + (isScalingUp === share > remainder() ? remainder() : share);
  }
  sizes[0] = Math.max(0, sizes[0]! + remainder());
  return Object.fromEntries(ordered.map(({ name }, i) => [name, sizes[i]!]));
}
