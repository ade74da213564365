import type { ExerciseMetadata } from '../../../exercises/index.ts';
import { computeGroupPoints, type GroupPoints, listGroupPoints } from './group-points.ts';
import { getExerciseSteps } from './steps.ts';
import { haveAllPassed } from './test-state.ts';

/**
 * The unit that earns points in an assignment: each test, each step whose tests all pass, or each
 * passed exercise.
 */
export const scoringModes = ['tests', 'steps', 'exercises'] as const;

export type ScoringMode = (typeof scoringModes)[number];

/** The fields of a result record that scoring needs. */
export interface ScorableRecord {
  readonly exercise: string;
  readonly tests: readonly { readonly group: string; readonly status: string }[];
  readonly groups?: readonly GroupPoints[];
  readonly problem?: object | null;
}

/** Points that a teacher set manually for a test group. */
interface ManualPoints {
  readonly group: string;
  readonly points: number;
}

type ScoredExercise = Pick<ExerciseMetadata, 'steps' | 'points'>;

/**
 * Returns the fraction of an exercise's points that a record earns, or 0 if there is no record. See
 * `scoreGroups`.
 */
export function scoreFraction(
  mode: ScoringMode,
  exercise: ScoredExercise,
  record: ScorableRecord | null,
  manualPoints: readonly ManualPoints[] = [],
): number {
  const groups = scoreGroups(mode, exercise, record, manualPoints);
  const worth = groups.reduce((sum, group) => sum + group.worth, 0);
  return worth === 0 ? 0 : groups.reduce((sum, { earned }) => sum + earned, 0) / worth;
}

/**
 * Returns the points that each test group earns. When scoring by steps or exercises, a group earns
 * nothing until every group in its step or exercise is complete. Manual points count as set, and
 * full manual points make a group complete.
 */
export function scoreGroups(
  mode: ScoringMode,
  exercise: ScoredExercise,
  record: ScorableRecord | null,
  manualPoints: readonly ManualPoints[] = [],
): GroupPoints[] {
  const manualByGroup = new Map(manualPoints.map(({ group, points }) => [group, points]));
  const groups = record
    ? listGroupPoints(record, exercise.points)
    : computeGroupPoints(exercise.points, []);
  const isStopped = mode === 'exercises' && Boolean(record?.problem);
  const getTests = (group: string) => record?.tests.filter((test) => test.group === group) ?? [];
  const incomplete = groups
    .filter(({ group, worth }) => (manualByGroup.get(group) ?? -1) < worth)
    .filter(({ group }) => isStopped || !haveAllPassed(getTests(group)))
    .map(({ group }) => group);
  return groups.map(({ group, earned, worth }) => {
    const isBlocked = incomplete.some((other) => areScoredTogether(mode, exercise, group, other));
    return { group, earned: manualByGroup.get(group) ?? (isBlocked ? 0 : earned), worth };
  });
}

/**
 * Returns whether two groups are scored as one unit. A group from an old record that is in no
 * current step is its own step.
 */
function areScoredTogether(
  mode: ScoringMode,
  exercise: ScoredExercise,
  a: string,
  b: string,
): boolean {
  if (mode !== 'steps') return mode === 'exercises';
  return (
    a === b ||
    getExerciseSteps(exercise).some(({ groups }) => groups.includes(a) && groups.includes(b))
  );
}
