import { describeReordering } from './describe-reordering.ts';
import { type Compare, type Difference, missing } from './difference.ts';
import { pairSimilarItems } from './pair-similar-items.ts';

/** Above this many item pairs, arrays are simply compared by index. */
const maxPairs = 10_000;

/**
 * Yields the items that differ, are missing or are extra. The same items in a different order count
 * as one difference.
 */
export function* compareLists(
  at: string,
  expected: readonly unknown[],
  received: readonly unknown[],
  compare: Compare,
): Iterable<Difference> {
  if ((expected.length === 0) !== (received.length === 0)) {
    yield { at, expected, received };
    return;
  }
  const isSame = (a: unknown, b: unknown) => isEmpty(compare('', a, b));
  const prefixLength = countCommonPrefix(expected, received, isSame);
  const suffixLength = countCommonPrefix(
    expected.slice(prefixLength).toReversed(),
    received.slice(prefixLength).toReversed(),
    isSame,
  );
  const expectedMiddle = expected.slice(prefixLength, expected.length - suffixLength);
  const receivedMiddle = received.slice(prefixLength, received.length - suffixLength);
  if (isReordered(expectedMiddle, receivedMiddle, isSame)) {
    yield describeReordering(at, expected, received, prefixLength);
    return;
  }
  let expectedIndex = prefixLength;
  let receivedIndex = prefixLength;
  for (const [expectedGap, receivedGap] of findGaps(expectedMiddle, receivedMiddle, isSame)) {
    for (const [i, j] of pairSimilarItems(expectedGap, receivedGap))
      yield* compare(
        `${at}[${j === null ? expectedIndex + i! : receivedIndex + j}]`,
        i === null ? missing : expectedGap[i],
        j === null ? missing : receivedGap[j],
      );
    expectedIndex += expectedGap.length + 1;
    receivedIndex += receivedGap.length + 1;
  }
}

type IsSame = (expected: unknown, received: unknown) => boolean;

function isEmpty(differences: Iterable<unknown>): boolean {
  for (const _ of differences) return false;
  return true;
}

function countCommonPrefix(a: readonly unknown[], b: readonly unknown[], isSame: IsSame): number {
  const differs = a.findIndex((item, i) => i >= b.length || !isSame(item, b[i]));
  return differs < 0 ? a.length : differs;
}

function isReordered(
  expected: readonly unknown[],
  received: readonly unknown[],
  isSame: IsSame,
): boolean {
  if (expected.length !== received.length || expected.length < 2) return false;
  if (expected.length ** 2 > maxPairs) return false;
  const unmatched = [...received];
  return expected.every((item) => {
    const index = unmatched.findIndex((other) => isSame(item, other));
    if (index >= 0) unmatched.splice(index, 1);
    return index >= 0;
  });
}

type Gap = readonly [expected: readonly unknown[], received: readonly unknown[]];

/** Returns the runs of items between those of the arrays' longest common subsequence. */
function findGaps(
  expected: readonly unknown[],
  received: readonly unknown[],
  isSame: IsSame,
): Gap[] {
  // Arrays of equal length are compared by index, because neither has an extra item.
  if (expected.length === received.length || expected.length * received.length > maxPairs)
    return [[expected, received]];
  const same = expected.map((item) => received.map((other) => isSame(item, other)));
  const common = buildLcsTable(same, received.length);
  const gaps: Gap[] = [];
  let i = 0;
  let j = 0;
  let fromI = 0;
  let fromJ = 0;
  while (i < expected.length && j < received.length) {
    if (same[i]![j]) {
      gaps.push([expected.slice(fromI, i), received.slice(fromJ, j)]);
      i += 1;
      j += 1;
      [fromI, fromJ] = [i, j];
    } else if (common[i + 1]![j]! >= common[i]![j + 1]!) i += 1;
    else j += 1;
  }
  return [...gaps, [expected.slice(fromI), received.slice(fromJ)]];
}

/**
 * Builds the LCS table: the length of the longest common subsequence from each pair of indexes
 * onward.
 */
function buildLcsTable(same: readonly (readonly boolean[])[], width: number): number[][] {
  const common = Array.from({ length: same.length + 1 }, () => Array<number>(width + 1).fill(0));
  for (let i = same.length - 1; i >= 0; i--) {
    for (let j = width - 1; j >= 0; j--)
      common[i]![j] = same[i]![j]
        ? common[i + 1]![j + 1]! + 1
        : Math.max(common[i + 1]![j]!, common[i]![j + 1]!);
  }
  return common;
}
