import type { ExerciseMetadata } from '../../../exercises/index.ts';
import type { ResultRecord } from '../../../grader/index.ts';
import {
  getExerciseSteps,
  listGroupPoints,
  type Step,
  scoreGroups,
} from '../../../grader/index.ts';
import type { GradebookCell } from './cell.ts';
import { scalePoints } from './points.ts';

type ExerciseScoring = Pick<ExerciseMetadata, 'steps' | 'points'>;

/** A step with passing tests whose points are withheld. */
export interface WithheldStep extends Step {
  readonly tests: number;
  readonly notPassed: number;
}

/**
 * Returns a copy of a test record with the points that count in the cell, on the cell's scale. An
 * overridden group shows what it would have earned without the override.
 */
export function rescoreRecord(
  cell: GradebookCell,
  exercise: ExerciseScoring,
  record: ResultRecord,
): ResultRecord {
  const { count = 'tests', groups: overrides } = cell;
  const counted = listGroupPoints(record, exercise.points).map(({ group }, index) => {
    const others = overrides.filter((override) => override.group !== group);
    return scoreGroups(count, exercise, record, others)[index]!;
  });
  const scale = (points: number) => scalePoints(points, cell.of);
  const groups = counted.map(({ group, earned, worth }) => ({
    group,
    earned: scale(earned),
    worth: scale(worth),
  }));
  const points =
    count === 'tests' ? record.points : counted.reduce((sum, { earned }) => sum + earned, 0);
  return { ...record, groups, points: scale(points), maxPoints: cell.of };
}

/** Lists the steps that have passing tests but earn nothing, because other tests fail. */
export function listWithheldSteps(
  cell: GradebookCell,
  exercise: ExerciseScoring,
  record: ResultRecord,
): WithheldStep[] {
  const overrides = new Set(cell.groups.map(({ group }) => group));
  const withheld = scoreGroups(cell.count ?? 'tests', exercise, record, cell.groups)
    .filter(({ group, earned }) => earned === 0 && !overrides.has(group))
    .map(({ group }) => group);
  return getExerciseSteps(exercise).flatMap((step) => {
    const stepTests = record.tests.filter(({ group }) => step.groups.includes(group));
    const passed = stepTests.filter(({ status }) => status === 'passed');
    if (!passed.some(({ group }) => withheld.includes(group))) return [];
    return [{ ...step, tests: stepTests.length, notPassed: stepTests.length - passed.length }];
  });
}
