import type { ScoringMode } from '../../grader/index.ts';
import type { Week } from './plan.ts';

/** What the teacher chooses for a week. */
export interface WeekRules {
  /** Such as `2027-01-17`. */
  readonly dueDay: string;
  readonly timeZone: string;
  /** What a day of lateness costs; absent: nothing. */
  readonly percentPerDay?: number;
  /** Absent: each test, because by steps one mistake often costs several of them. docs/term.md has the figures. */
  readonly count?: ScoringMode | undefined;
}

const minutesPerPoint = 5;

/** The text of a week's assignment.json. It has nothing secret, so learners can have it as it is. */
export function formatAssignment(week: Week, rules: WeekRules): string {
  const { dueDay, timeZone, percentPerDay, count = 'tests' } = rules;
  const points = week.items
    .filter((item) => item.kind === 'exercise')
    .map(({ id, exercise }) => [id, Math.ceil(exercise.minutes / minutesPerPoint)]);
  const assignment = {
    title: `Week ${week.number}: ${week.title}`,
    lessons: week.lessons,
    exercises: Object.fromEntries(points),
    goals: week.goals,
    count,
    due: `${dueDay}T23:59:59`,
    timeZone,
    ...(percentPerDay === undefined ? {} : { late: { percentPerDay } }),
  };
  return `${JSON.stringify(assignment, null, 2)}\n`;
}
