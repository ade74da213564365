// Preserves object identity within one encoded value. JSON writes an object out every time it
// appears, so the sender lists the repeats and the receiver replaces each with the original.
//
// Repeats are still sent in full, and must equal their originals. That way a hostile sender can't
// create a cycle, or a value that's larger than the frame it came in.
import { SeenObjects } from './seen-objects.ts';
import { getTag, Tag, tagged, type Wire, WireError, wireLimits } from './wire.ts';

type Container = Record<string, Wire>;

// Suites measure the learner's work by patching the methods of maps, objects and arrays, so this
// file only uses plain loops and the functions that it captures here.
const { keys, values } = Object;
const { isArray } = Array;

/**
 * Wraps a value in `Tag.shared`, with the objects and arrays that it repeats. Positions count
 * the objects and arrays in the order of the JSON text, skipping the contents of repeats.
 */
export function markSharedObjects(wire: Wire): Wire {
  if (!isContainer(wire)) return wire;
  const seen = new SeenObjects();
  const repeats: number[] = [];
  findRepeats(wire, seen, repeats, 0);
  return tagged(Tag.shared, wire, repeats);
}

function findRepeats(
  container: Container,
  seen: SeenObjects,
  repeats: number[],
  depth: number,
): void {
  checkDepth(depth);
  const position = seen.count;
  const original = seen.visit(container);
  if (original !== position) {
    repeats[repeats.length] = position;
    repeats[repeats.length] = original;
    return;
  }
  const items = isArray(container) ? container : values(container);
  for (let i = 0; i < items.length; i++) {
    const item = items[i];
    if (isContainer(item)) findRepeats(item, seen, repeats, depth + 1);
  }
}

/** Unwraps a `Tag.shared` value and leaves its repeats as copies, which is enough to print it. */
export function ignoreSharedObjects(wire: Wire): Wire {
  return getTag(wire) === Tag.shared ? ((wire as Wire[])[2] ?? null) : wire;
}

/**
 * Maps every occurrence of a repeated object in a `Tag.shared` value to its first occurrence.
 * Throws WireError for malformed input.
 */
export function findSharedObjects(wire: Wire[]): WeakMap<object, object> {
  const [, , value, repeats] = wire;
  if (!isContainer(value) || !isArray(repeats)) throw new WireError('expected a list of repeats');
  const byPosition: Container[] = [value];
  const originals = new WeakMap<object, object>();
  let next = 0;
  const visit = (container: Container, depth: number): void => {
    checkDepth(depth);
    const items = isArray(container) ? container : values(container);
    for (let i = 0; i < items.length && next < repeats.length; i++) {
      const item = items[i];
      if (!isContainer(item)) continue;
      const position = byPosition.length;
      byPosition[position] = item;
      if (position !== repeats[next]) {
        visit(item, depth + 1);
        continue;
      }
      const index = repeats[next + 1];
      const original = typeof index === 'number' ? byPosition[index] : undefined;
      if (!original || !isSameJson(item, original, depth))
        throw new WireError('a repeated object differs from its original');
      originals.set(original, original).set(item, original);
      next += 2;
    }
  };
  visit(value, 0);
  return originals;
}

function isSameJson(a: Wire | undefined, b: Wire | undefined, depth: number): boolean {
  if (!isContainer(a) || !isContainer(b) || isArray(a) !== isArray(b)) return false;
  checkDepth(depth);
  const names = keys(a);
  const otherNames = keys(b);
  if (names.length !== otherNames.length) return false;
  for (let i = 0; i < names.length; i++) {
    const key = names[i]!;
    if (key !== otherNames[i]) return false;
    if (a[key] !== b[key] && !isSameJson(a[key], b[key], depth + 1)) return false;
  }
  return true;
}

function isContainer(wire: Wire | undefined): wire is Container {
  return typeof wire === 'object' && wire !== null;
}

/** One level of a value takes up to two levels of JSON, as with a map and its entries. */
function checkDepth(depth: number): void {
  if (depth > 2 * (wireLimits.depth + 1)) throw new WireError('the value is too large');
}
