import { projectExercise } from '../../classroom/index.ts';
import type { ScoringMode } from '../../grader/index.ts';
import { formatWeekTitle, type Period, type Week } from './week.ts';

/** The teacher's settings for a week's assignment. */
export interface WeekRules {
  readonly period: Period;
  /** Such as `2027-01-17`. */
  readonly dueDay: string;
  readonly timeZone: string;
  /** The penalty per late day. Defaults to none. */
  readonly percentPerDay?: number;
  /** Defaults to `tests`, because with `steps` one mistake often costs several steps. */
  readonly count?: ScoringMode | undefined;
  /** By default, the last attempt counts. */
  readonly attempts?: 'best';
  /** Points by exercise, in place of those that follow from its estimated time. */
  readonly points?: Readonly<Record<string, number>> | undefined;
}

const minutesPerPoint = 5;

/**
 * Returns the contents of a week's assignment.json. It has no secrets, so it can be given to
 * learners as is.
 */
export function formatAssignment(week: Week, rules: WeekRules): string {
  const { period, dueDay, timeZone, percentPerDay, attempts, count = 'tests' } = rules;
  const exercises = week.items.flatMap((item) => (item.kind === 'exercise' ? item.exercise : []));
  if (week.hasProject) exercises.push(projectExercise);
  const points = exercises.map(({ id, minutes }) => [
    id,
    rules.points?.[id] ?? Math.ceil(minutes / minutesPerPoint),
  ]);
  const assignment = {
    title: formatWeekTitle(week, period),
    lessons: week.lessons,
    exercises: Object.fromEntries(points),
    goals: week.goals,
    count,
    due: `${dueDay}T23:59:59`,
    timeZone,
    ...(percentPerDay === undefined ? {} : { late: { percentPerDay } }),
    attempts,
  };
  return `${JSON.stringify(assignment, null, 2)}\n`;
}
