import { isStandIn } from './shape.ts';
import { caps, mark } from './wire.ts';

const { is, values, getPrototypeOf } = Object;
const { isFinite: isFiniteNumber } = Number;
const objectPrototype = Object.prototype;
const arrayPrototype = Array.prototype;

/** True for what is its own wire form, within the caps. Nearly all that crosses is, and this is much quicker than to encode or decode it. */
export function isPlainData(value: unknown): boolean {
  return countRoomLeft([value], 0, caps.nodes) >= 0;
}

/** How many more parts can follow these items; below 0 if one of them is not plain. */
function countRoomLeft(items: readonly unknown[], depth: number, room: number): number {
  if (depth >= caps.depth || items[0] === mark) return -1;
  let left = room - items.length;
  for (let i = 0; i < items.length && left >= 0; i++) {
    const item = items[i];
    if (typeof item === 'string' || typeof item === 'boolean' || item === null) continue;
    if (typeof item === 'number') {
      if (!isFiniteNumber(item) || (item === 0 && is(item, -0))) return -1;
      continue;
    }
    if (typeof item !== 'object') return -1;
    const prototype = getPrototypeOf(item);
    if (prototype === arrayPrototype) left = countRoomLeft(item as unknown[], depth + 1, left);
    else if (prototype !== objectPrototype || isStandIn(item)) return -1;
    else left = countRoomLeft(values(item), depth + 1, left);
  }
  return left;
}
