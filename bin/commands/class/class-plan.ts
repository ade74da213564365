import { readGoals } from '../../../cluster/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import {
  formatTermPlan,
  listLaterMilestones,
  type Period,
  planMilestones,
  readComponentPlan,
  readCourseOutline,
} from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';
import { type AssignmentOptions, writeAssignments } from './write-assignments.ts';

interface PlanOptions extends AssignmentOptions {
  readonly weeks?: number;
  readonly days?: number;
  readonly milestones?: readonly number[];
  readonly start?: string;
}

/**
 * Prints the plan for a class. With `--start`, writes its assignments instead. The plan by
 * component is still the default, because teachers repeat their command in the middle of a term.
 */
export async function classPlan(planOptions: PlanOptions): Promise<void> {
  const { weeks: weekCount, days, milestones, start, ...options } = planOptions;
  const { outline } = await readCourseOutline(courseRoot);
  const period: Period = days === undefined ? 'week' : 'day';
  const length = days ?? weekCount;
  const followsMilestones = length !== undefined || milestones !== undefined;
  const weeks = followsMilestones
    ? planMilestones(outline, { period, length, chosen: milestones ?? [] })
    : readComponentPlan(courseRoot, outline, readGoals(courseRoot));
  if (start !== undefined) {
    await writeAssignments(weeks, period, start, options);
  } else if (Object.keys(options).length > 0) {
    throw new UsageError(
      'To write the assignments, the command needs the first day of the term.',
      'Add it like this: --start 2027-01-11',
    );
  } else {
    const planned = weeks.flatMap((week) => week.milestones);
    const unplanned = listLaterMilestones(outline).filter((each) => !planned.includes(each));
    printText(formatTermPlan(weeks, period, followsMilestones ? unplanned : []));
    printText('\nTo write the assignments, add: --start YYYY-MM-DD\n');
  }
  if (!followsMilestones) {
    printText("For a new class, follow the course's milestones: npx course class plan --weeks 8\n");
  }
}
