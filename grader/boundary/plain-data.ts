import type { SeenObjects } from './seen-objects.ts';
import { isRemoteProxy } from './shape.ts';
import { tagMarker, wireLimits } from './wire.ts';

const { is, getPrototypeOf } = Object;
const { isFinite: isFiniteNumber } = Number;
const objectPrototype = Object.prototype;
const arrayPrototype = Array.prototype;

/**
 * Returns whether a value is already in wire form and within the limits. Nearly all values are, and
 * this check is much faster than encoding or decoding them. It records the objects in `seen`.
 */
export function isPlainData(value: unknown, seen?: SeenObjects): boolean {
  return getRemainingBudget(value, 1, wireLimits.nodes, seen) >= 0;
}

/**
 * Returns how much of the node budget is left after this value, or a negative number if it isn't
 * plain data.
 */
function getRemainingBudget(
  value: unknown,
  depth: number,
  budget: number,
  seen: SeenObjects | undefined,
): number {
  let remaining = budget - 1;
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return remaining;
  if (typeof value === 'number') return isFiniteNumber(value) && !is(value, -0) ? remaining : -1;
  if (typeof value !== 'object' || depth >= wireLimits.depth) return -1;
  seen?.visit(value);
  const prototype = getPrototypeOf(value);
  if (prototype === arrayPrototype) {
    const items = value as unknown[];
    if (items.length > 0 && items[0] === tagMarker) return -1;
    for (let i = 0; i < items.length && remaining >= 0; i++)
      remaining = getRemainingBudget(items[i], depth + 1, remaining, seen);
    return remaining;
  }
  if (prototype !== objectPrototype || isRemoteProxy(value)) return -1;
  for (const key in value) {
    const item = (value as Record<string, unknown>)[key];
    remaining =
      typeof item === 'string'
        ? remaining - 1
        : getRemainingBudget(item, depth + 1, remaining, seen);
    if (remaining < 0) break;
  }
  return remaining;
}
