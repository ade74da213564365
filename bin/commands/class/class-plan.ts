import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDay, readAssignmentFile } from '../../../classroom/index.ts';
import { readGoals } from '../../../cluster/index.ts';
import { courseRoot, type ScoringMode } from '../../../grader/index.ts';
import {
  formatAssignment,
  formatTermPlan,
  listDueDays,
  readCourseOutline,
  readPlan,
  type Week,
} from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';
import { requireDirectoryPath } from './require-directory-path.ts';

interface PlanOptions {
  readonly start?: string;
  readonly skip?: readonly string[];
  readonly timeZone?: string;
  readonly late?: number;
  readonly count?: ScoringMode;
  readonly out?: string;
  readonly force?: boolean;
}

interface WeekFile {
  readonly path: string;
  readonly text: string;
}

/** Prints the plan for a term. With `--start`, writes its weekly assignments instead. */
export async function classPlan({ start, ...options }: PlanOptions): Promise<void> {
  const { outline } = await readCourseOutline(courseRoot);
  const weeks = readPlan(courseRoot, outline, readGoals(courseRoot));
  if (start !== undefined) return writeAssignments(weeks, start, options);
  if (Object.keys(options).length > 0)
    throw new UsageError(
      'To write the assignments, the command needs the first day of the term.',
      'Add it like this: --start 2027-01-11',
    );
  printText(formatTermPlan(weeks));
}

async function writeAssignments(
  weeks: readonly Week[],
  start: string,
  options: PlanOptions,
): Promise<void> {
  const { out = 'assignments', skip = [], late: percentPerDay, count } = options;
  const timeZone = chooseTimeZone(options.timeZone);
  const firstDay = await parseDay(start, '--start');
  const holidays = await Promise.all(
    skip.map((day) => parseDay(day, '--skip', Date.parse(firstDay))),
  );
  const days = listDueDays(firstDay, weeks.length, holidays);
  const files = weeks.map((week, index) => ({
    path: join(out, `week-${String(week.number).padStart(2, '0')}.json`),
    text: formatAssignment(week, { dueDay: days[index]!, timeZone, percentPerDay, count }),
  }));
  requireDirectoryPath(out);
  const replaced = await listConflicts(files);
  if (replaced.length > 0 && !options.force)
    throw new UsageError(
      `Nothing was written, because these files already exist with different content: ${replaced.join(', ')}.`,
      'Choose another folder with --out, or add --force to overwrite them.',
    );
  mkdirSync(out, { recursive: true });
  for (const { path, text } of files) writeFileSync(path, text);
  const rows = files.map(
    ({ path }, index) =>
      `${path}  due ${formatWeekday(days[index]!)} ${days[index]}${replaced.includes(path) ? '  (replaced)' : ''}`,
  );
  printText(
    `${rows.join('\n')}\n\nEach assignment is due at 23:59 (${timeZone}).\nSend students each week's file to save in their workspace.\n`,
  );
}

/** Returns the paths of the files that already exist with other content. */
async function listConflicts(files: readonly WeekFile[]): Promise<string[]> {
  const paths: string[] = [];
  for (const { path, text } of files)
    if (existsSync(path) && (await readAssignmentFile(path)).text !== text) paths.push(path);
  return paths;
}

function formatWeekday(day: string): string {
  return new Date(day).toLocaleDateString('en-GB', { weekday: 'short', timeZone: 'UTC' });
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
