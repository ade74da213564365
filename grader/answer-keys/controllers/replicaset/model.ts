import * as fc from 'fast-check';
import { hoursAgo, secondsAgo } from './objects.ts';

/** A generated Pod, reduced to the fields that affect the deletion order (rule 11). */
export interface RandomPod {
  readonly node?: string;
  readonly phase?: string;
  readonly ready?: string;
  readonly cost?: string;
  readonly restarts: readonly number[];
  readonly created: string;
}

/**
 * Timestamps so far apart that no two count as about the same age, which keeps the order
 * unambiguous.
 */
const times = [secondsAgo(1), secondsAgo(20), hoursAgo(1), hoursAgo(9), hoursAgo(99)];
const time = fc.constantFrom(...times);

/** Generates Pods that often tie on the early criteria, so that the later ones get exercised. */
export const randomPod: fc.Arbitrary<RandomPod> = fc
  .record({
    node: fc.constantFrom(undefined, 'n1', 'n1', 'n2', 'n2'),
    phase: fc.constantFrom('Pending', 'Unknown', 'Running', 'Running', 'Running', 'Running'),
    ready: fc.oneof(fc.constant(undefined), time, time),
    cost: fc.constantFrom(undefined, undefined, undefined, '-1', '1'),
    restarts: fc.constantFrom([], [0], [1], [0, 2]),
    created: time,
  })
  .map(({ node, ready, cost, ...rest }) => ({
    ...rest,
    ...(node && { node }),
    ...(ready && { ready }),
    ...(cost && { cost }),
  }));

/**
 * Returns a Pod's sort key, most significant criterion first. The Pod with the smaller key is
 * deleted first.
 */
function sortKey(pods: readonly RandomPod[], index: number): number[] {
  const { node, phase, ready, cost = '0', restarts, created } = pods[index]!;
  const podsOnNode = pods.filter((each) => each.node === node).length;
  return [
    node ? 1 : 0,
    ['Pending', 'Unknown', 'Running'].indexOf(phase ?? ''),
    ready ? 1 : 0,
    Number(cost),
    -podsOnNode,
    ready ? times.indexOf(ready) : 0,
    -Math.max(0, ...restarts),
    times.indexOf(created),
    index,
  ];
}

/** Returns the Pods' indexes in deletion order. Ties keep their input order. */
export function deletionOrder(pods: readonly RandomPod[]): number[] {
  return pods
    .map((_, index) => sortKey(pods, index))
    .sort((a, b) => a.map((value, i) => value - b[i]!).find((difference) => difference !== 0)!)
    .map((each) => each.at(-1)!);
}

/** Returns whether two lists of indexes refer to equally ranked Pods at every position. */
export function isSameRanking(
  pods: readonly RandomPod[],
  indexes: readonly number[],
  otherIndexes: readonly number[],
): boolean {
  const serializeKeys = (list: readonly number[]) =>
    JSON.stringify(list.map((each) => sortKey(pods, each).slice(0, -1)));
  return serializeKeys(indexes) === serializeKeys(otherIndexes);
}
