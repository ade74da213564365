import { parseDay } from '../../../classroom/index.ts';
import { readGoals } from '../../../cluster/index.ts';
import { courseRoot, type ScoringMode } from '../../../grader/index.ts';
import {
  formatRequiredTools,
  formatTermPlan,
  listDueDays,
  listLaterMilestones,
  type Period,
  planMilestones,
  readComponentPlan,
  readCourseOutline,
  type WeekRules,
} from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';
import { type WriteOptions, writeAssignments } from './write-assignments.ts';

/** The options that need `--start`. */
interface TermOptions extends WriteOptions {
  readonly skip?: readonly string[];
  readonly timeZone?: string;
  readonly late?: number;
  readonly count?: ScoringMode;
}

interface PlanOptions extends TermOptions {
  readonly weeks?: number;
  readonly days?: number;
  readonly milestones?: readonly string[];
  readonly project?: boolean;
  readonly start?: string;
  readonly dryRun?: boolean;
}

/**
 * Prints the plan for a class. With `--start`, writes its assignments instead. The plan by
 * component is still the default, because teachers repeat their command in the middle of a term.
 */
export async function classPlan(planOptions: PlanOptions): Promise<void> {
  const { weeks: weekCount, days, milestones, project, start, dryRun, ...options } = planOptions;
  const { outline, catalog } = await readCourseOutline(courseRoot);
  const goals = readGoals(courseRoot);
  const period: Period = days === undefined ? 'week' : 'day';
  const length = days ?? weekCount;
  const followsMilestones = length !== undefined || milestones !== undefined || project === true;
  const weeks = followsMilestones
    ? planMilestones(outline, {
        period,
        length,
        chosen: milestones ?? [],
        endsWithProject: project,
      })
    : readComponentPlan(courseRoot, outline, goals);
  const rules = await scheduleWeeks(weeks.length, period, start, options);
  if (rules && !dryRun) {
    await writeAssignments(weeks, rules, catalog, options);
    printText(formatRequiredTools(weeks, goals));
  } else {
    const planned = weeks.flatMap((week) => week.milestones);
    const unplanned = listLaterMilestones(outline).filter((each) => !planned.includes(each));
    const dueDays = rules?.map(({ dueDay }) => dueDay) ?? [];
    printText(formatTermPlan(weeks, period, dueDays, followsMilestones ? unplanned : []));
    printText(`\n${formatRequiredTools(weeks, goals)}`);
    printText(
      rules
        ? '\nTo write the assignments, leave out --dry-run.\n'
        : '\nTo write the assignments, add: --start YYYY-MM-DD\nTo only see their dates, add --dry-run too.\n',
    );
  }
  if (!followsMilestones) {
    printText("For a new class, follow the course's milestones: npx course class plan --weeks 8\n");
  }
}

/** Returns each week's deadline and other rules, or undefined if the term has no first day. */
async function scheduleWeeks(
  length: number,
  period: Period,
  firstDay: string | undefined,
  options: TermOptions,
): Promise<WeekRules[] | undefined> {
  if (firstDay === undefined) {
    if (Object.keys(options).length === 0) return undefined;
    throw new UsageError(
      'To write the assignments, the command needs the first day of the term.',
      'Add it like this: --start 2027-01-11',
    );
  }
  const { skip = [], late: percentPerDay, count } = options;
  const timeZone = chooseTimeZone(options.timeZone);
  const start = await parseDay(firstDay, '--start');
  const holidays = await Promise.all(skip.map((day) => parseDay(day, '--skip', Date.parse(start))));
  const dueDays = listDueDays(length, { start, period, holidays });
  return dueDays.map((dueDay) => ({ period, dueDay, timeZone, percentPerDay, count }));
}

/** Validates the given time zone, or returns this machine's if there is none. */
function chooseTimeZone(timeZone: string | undefined): string {
  try {
    const resolvedZone = new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone;
    return timeZone ?? resolvedZone;
  } catch {
    throw new UsageError(
      `--time-zone is ${JSON.stringify(timeZone)}, which isn't a known time zone.`,
      'Use a name such as Europe/Berlin or America/New_York.',
    );
  }
}
