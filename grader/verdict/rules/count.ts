import type { ExerciseMetadata } from '../../../exercises/index.ts';
import { isGroupPassed } from '../group-passed.ts';
import { earnPoints, type GroupPoints, listGroupPoints } from './group-points.ts';
import { stepsOf } from './steps.ts';

/** What earns points in an assignment: each test, each step whose tests all pass, or each exercise that is passed. */
export const counts = ['tests', 'steps', 'exercises'] as const;

export type Count = (typeof counts)[number];

/** A grading, as far as counting needs it. */
export interface Countable {
  readonly exercise: string;
  readonly tests: readonly { readonly group: string; readonly status: string }[];
  readonly groups?: readonly GroupPoints[];
  readonly problem?: object | null;
}

/** Points by hand for a group of tests. */
interface GivenPoints {
  readonly group: string;
  readonly points: number;
}

type Counted = Pick<ExerciseMetadata, 'steps' | 'points'>;

/** The share of an exercise's points that a grading earns, from 0 to 1; 0 without one. See `countGroups`. */
export function countShare(
  count: Count,
  exercise: Counted,
  record: Countable | null,
  byHand: readonly GivenPoints[] = [],
): number {
  const groups = countGroups(count, exercise, record, byHand);
  const worth = groups.reduce((sum, group) => sum + group.worth, 0);
  return worth === 0 ? 0 : groups.reduce((sum, { earned }) => sum + earned, 0) / worth;
}

/**
 * What each group of tests earns. By steps or exercises, it earns nothing until all groups of its step or exercise are whole.
 * Points by hand count as they are given, and full points by hand make a group whole.
 */
export function countGroups(
  count: Count,
  exercise: Counted,
  record: Countable | null,
  byHand: readonly GivenPoints[] = [],
): GroupPoints[] {
  const given = new Map(byHand.map(({ group, points }) => [group, points]));
  const groups = record
    ? listGroupPoints(record, exercise.points)
    : earnPoints(exercise.points, []);
  const isStopped = count === 'exercises' && Boolean(record?.problem);
  const lacking = groups
    .filter(({ group, worth }) => (given.get(group) ?? -1) < worth)
    .filter(({ group }) => isStopped || !isGroupPassed(record?.tests ?? [], group))
    .map(({ group }) => group);
  return groups.map(({ group, earned, worth }) => {
    const isHeld = lacking.some((other) => countTogether(count, exercise, group, other));
    return { group, earned: given.get(group) ?? (isHeld ? 0 : earned), worth };
  });
}

/** A group of an old record that is in no step of today is a step of its own. */
function countTogether(count: Count, exercise: Counted, one: string, other: string): boolean {
  if (count !== 'steps') return count === 'exercises';
  return (
    one === other ||
    stepsOf(exercise).some(({ groups }) => groups.includes(one) && groups.includes(other))
  );
}
