import type { GradingRules } from '../gradebook/grading-rules.ts';
import { type Assignment, untitled } from './assignment.ts';

/**
 * Whether an assignment is another one than the one that a class has, and not a corrected version of it. A title that stays says
 * that it is the same, unless no exercise stays. A new title alone is a correction, unless its numbers change.
 */
export function isAnother(before: GradingRules, now: Assignment): boolean {
  const ids = now.exercises.map(({ exercise }) => exercise.id);
  const kept = before.exercises.filter(({ id }) => ids.includes(id)).length;
  const hasOtherExercises = kept < Math.max(ids.length, before.exercises.length);
  const hasOtherDue = before.dueMs !== now.dueMs;
  if (kept === 0 && before.exercises.length > 0) return true;
  if (before.title === now.title) return now.title === untitled && hasOtherExercises && hasOtherDue;
  return hasOtherExercises || hasOtherDue || hasOtherNumbers(before.title, now.title);
}

function hasOtherNumbers(...titles: readonly string[]): boolean {
  const [one, other] = titles.map((title) => title.match(/\d+/g)?.map(Number).join());
  return one !== undefined && other !== undefined && one !== other;
}
