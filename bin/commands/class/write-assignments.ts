import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDay, readAssignmentFile } from '../../../classroom/index.ts';
import type { ScoringMode } from '../../../grader/index.ts';
import { formatAssignment, listDueDays, type Period, type Week } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';
import { requireDirectoryPath } from './require-directory-path.ts';

/** The options of `class plan` that only apply when it writes files. */
export interface AssignmentOptions {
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
  readonly dueDay: string;
}

type Difference = 'none' | 'goals' | 'content';

/** Writes an assignment file for each week of a plan, and lists them. */
export async function writeAssignments(
  weeks: readonly Week[],
  period: Period,
  firstDay: string,
  options: AssignmentOptions,
): Promise<void> {
  const { out = 'assignments', skip = [], late: percentPerDay, count, force = false } = options;
  const timeZone = chooseTimeZone(options.timeZone);
  const start = await parseDay(firstDay, '--start');
  const holidays = await Promise.all(skip.map((day) => parseDay(day, '--skip', Date.parse(start))));
  const files = listDueDays(weeks.length, { start, period, holidays }).map((dueDay, index) => ({
    path: getPath(out, period, index + 1),
    text: formatAssignment(weeks[index]!, { period, dueDay, timeZone, percentPerDay, count }),
    dueDay,
  }));
  requireDirectoryPath(out);
  const differences = await Promise.all(files.map(compareWithDisk));
  const conflicts = files.filter((_, index) => differences[index] === 'content');
  if (conflicts.length > 0 && !force) {
    throw new UsageError(
      `Nothing was written, because these files already exist with different content: ${conflicts.map(({ path }) => path).join(', ')}.`,
      'Choose another folder with --out, or add --force to overwrite them.',
    );
  }
  mkdirSync(out, { recursive: true });
  printText(files.map((file, index) => writeWeek(file, differences[index]!, force)).join(''));
  const next = getPath(out, period, files.length + 1);
  if (existsSync(next)) printText(`\nThe files from ${next} on belong to another plan.\n`);
  printText(
    `\nEach assignment is due at 23:59 (${timeZone}).\nSend students each ${period}'s file to save in their workspace.\n`,
  );
}

function getPath(dir: string, period: Period, number: number): string {
  return join(dir, `${period}-${String(number).padStart(2, '0')}.json`);
}

/** Goals earn no points and vary between releases, so other goals alone aren't a conflict. */
async function compareWithDisk({ path, text }: WeekFile): Promise<Difference> {
  const existing = existsSync(path) ? (await readAssignmentFile(path)).text : text;
  if (existing === text) return 'none';
  const goals = /"goals": \[[^\]]*\]/;
  return existing.replace(goals, '') === text.replace(goals, '') ? 'goals' : 'content';
}

/** Writes a file unless it's kept, and returns its row of the list. */
function writeWeek(
  { path, text, dueDay }: WeekFile,
  difference: Difference,
  force: boolean,
): string {
  const row = `${path}  due ${formatWeekday(dueDay)} ${dueDay}`;
  if (difference === 'goals' && !force) return `${row}  (kept; --force updates its goals)\n`;
  writeFileSync(path, text);
  return difference === 'none' ? `${row}\n` : `${row}  (replaced)\n`;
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
