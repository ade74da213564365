/** The indexes of two items to compare. One is null if the other has no counterpart. */
export type Pair = readonly [expected: number | null, received: number | null];

/** Above this many item pairs, items are simply paired by index. */
const maxPairs = 10_000;

/**
 * Pairs each item of the shorter array with the most similar item of the longer one, preserving the
 * order of both.
 */
export function* pairSimilarItems(
  expected: readonly unknown[],
  received: readonly unknown[],
): Iterable<Pair> {
  const isExpectedLonger = expected.length > received.length;
  const [shorter, longer] = isExpectedLonger ? [received, expected] : [expected, received];
  const pair = (shortIndex: number | null, longIndex: number): Pair =>
    isExpectedLonger ? [longIndex, shortIndex] : [shortIndex, longIndex];
  let next = 0;
  for (const [i, item] of shorter.entries()) {
    const end = longer.length - shorter.length + i + 1;
    const match =
      shorter.length * longer.length > maxPairs ? next : findMostSimilar(item, longer, next, end);
    while (next < match) yield pair(null, next++);
    yield pair(i, next++);
  }
  while (next < longer.length) yield pair(null, next++);
}

/** Returns the index in `[start, end)` of the item most similar to `item`. Ties go to the first. */
function findMostSimilar(
  item: unknown,
  items: readonly unknown[],
  start: number,
  end: number,
): number {
  const similarity = items.slice(start, end).map((other) => countEqualLeaves(item, other));
  return start + similarity.indexOf(Math.max(...similarity));
}

/** Counts the equal leaf values. The default depth reaches the object's name in a watch event. */
function countEqualLeaves(a: unknown, b: unknown, depth = 3): number {
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b || depth === 0)
    return Object.is(a, b) ? 1 : 0;
  const fields = b as Readonly<Record<string, unknown>>;
  return Object.entries(a).reduce(
    (sum, [key, value]) => sum + countEqualLeaves(value, fields[key], depth - 1),
    0,
  );
}
