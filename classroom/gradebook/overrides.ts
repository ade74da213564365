import type { Override } from '../store/adjustments.ts';
import type { GradingRules } from './grading-rules.ts';
import { scalePoints } from './points.ts';

/** Returns whether an override's points are exempt from the late penalty. */
export function isFinal({ group, beforeLateness }: Override): boolean {
  return !group && !beforeLateness;
}

/** Returns an override's points on the assignment's scale, which is what the pages show. */
export function getShownPoints(
  { exercise, group, points }: Override,
  rules: GradingRules,
): number | null {
  const column = rules.exercises.find(({ id }) => id === exercise);
  return group && column && points !== null ? scalePoints(points, column.points) : points;
}
