import { addSizes, findLimits, type Group, type Rolling } from '../arbitraries/model.ts';

/** A resize in the middle of a rolling update, in whole numbers only. */
export function keepShares(
  rolling: Rolling,
  groups: readonly (Group & { readonly max?: number })[],
  running: number,
): Record<string, number> {
  const goal = rolling.replicas && findLimits(rolling).most;
  const grows = goal > addSizes(groups);
  const turns = [...groups].sort((a, b) => {
    const older = a.at - b.at || (a.name < b.name ? -1 : 1);
    return b.size - a.size || (grows ? -older : older);
  });
  const sizes = turns.map(({ size }) => size);
  const left = () => goal - sizes.reduce((sum, size) => sum + size, 0);
  for (const [i, { size, max }] of turns.entries()) {
    if (left() === 0) continue;
    const before = max || running;
    const kept = before === 0 ? size : Math.floor((2 * size * goal + before) / (2 * before));
    const share = (goal === 0 ? 0 : kept) - size;
    sizes[i] = size + (grows === share > left() ? left() : share);
  }
  sizes[0] = Math.max(0, sizes[0]! + left());
  return Object.fromEntries(turns.map(({ name }, i) => [name, sizes[i]!]));
}
