import type { ExerciseMetadata } from '../../exercises/index.ts';
import type { ResultRecord } from '../../grader/index.ts';
import { getExerciseSteps, listGroupPoints, type Step, scoreGroups } from '../../grader/index.ts';
import type { GradebookCell } from './cell.ts';
import { scalePoints } from './points.ts';

type Counted = Pick<ExerciseMetadata, 'steps' | 'points'>;

/** A step whose tests have earned points that do not count. */
export interface HeldStep extends Step {
  readonly tests: number;
  readonly notPassed: number;
}

/** The record with the points that count in a cell, on its scale. A group with points by hand shows what it would have without them. */
export function countRecord(
  cell: GradebookCell,
  exercise: Counted,
  record: ResultRecord,
): ResultRecord {
  const { count = 'tests', groups: byHand } = cell;
  const counted = listGroupPoints(record, exercise.points).map(({ group }, index) => {
    const others = byHand.filter((given) => given.group !== group);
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

/** The steps in which tests pass, and give nothing because others do not pass. */
export function listHeldSteps(
  cell: GradebookCell,
  exercise: Counted,
  record: ResultRecord,
): HeldStep[] {
  const byHand = new Set(cell.groups.map(({ group }) => group));
  const held = scoreGroups(cell.count ?? 'tests', exercise, record, cell.groups)
    .filter(({ group, earned }) => earned === 0 && !byHand.has(group))
    .map(({ group }) => group);
  return getExerciseSteps(exercise).flatMap((step) => {
    const own = record.tests.filter(({ group }) => step.groups.includes(group));
    const passed = own.filter(({ status }) => status === 'passed');
    if (!passed.some(({ group }) => held.includes(group))) return [];
    return [{ ...step, tests: own.length, notPassed: own.length - passed.length }];
  });
}
