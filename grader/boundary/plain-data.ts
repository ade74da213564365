import { isRemoteProxy } from './shape.ts';
import { tagMarker, wireLimits } from './wire.ts';

const { is, values, getPrototypeOf } = Object;
const { isFinite: isFiniteNumber } = Number;
const objectPrototype = Object.prototype;
const arrayPrototype = Array.prototype;

/**
 * Returns whether a value is already in wire form and within the limits. Nearly all values are, and
 * this check is much faster than encoding or decoding them.
 */
export function isPlainData(value: unknown): boolean {
  return getRemainingBudget([value], 0, wireLimits.nodes) >= 0;
}

/**
 * Returns how much of the node budget is left after these items, or a negative number if one of
 * them isn't plain data.
 */
function getRemainingBudget(items: readonly unknown[], depth: number, budget: number): number {
  if (depth >= wireLimits.depth || items[0] === tagMarker) return -1;
  let remaining = budget - items.length;
  for (let i = 0; i < items.length && remaining >= 0; i++) {
    const item = items[i];
    if (typeof item === 'string' || typeof item === 'boolean' || item === null) continue;
    if (typeof item === 'number') {
      if (!isFiniteNumber(item) || (item === 0 && is(item, -0))) return -1;
      continue;
    }
    if (typeof item !== 'object') return -1;
    const prototype = getPrototypeOf(item);
    if (prototype === arrayPrototype)
      remaining = getRemainingBudget(item as unknown[], depth + 1, remaining);
    else if (prototype !== objectPrototype || isRemoteProxy(item)) return -1;
    else remaining = getRemainingBudget(values(item), depth + 1, remaining);
  }
  return remaining;
}
