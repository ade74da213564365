import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ClassInputError, readAssignment, readAssignmentFile } from '../../../classroom/index.ts';
import type { Exercise } from '../../../exercises/index.ts';
import {
  formatAssignment,
  listEarlierAssignments,
  type Period,
  type Week,
  type WeekRules,
} from '../../../learner/index.ts';

/** A week's assignment, and the file that is already in its place. */
export interface WeekFile {
  readonly week: Week;
  readonly rules: WeekRules;
  readonly path: string;
  readonly text: string;
  readonly existing: string | undefined;
}

/** How the existing file differs. Only `content` is a conflict: the others come from an upgrade. */
export type Difference = 'none' | 'goals' | 'release' | 'content';

export function getWeekPath(dir: string, period: Period, number: number): string {
  return join(dir, `${period}-${String(number).padStart(2, '0')}.json`);
}

export async function readWeekFile(dir: string, week: Week, rules: WeekRules): Promise<WeekFile> {
  const path = getWeekPath(dir, rules.period, week.number);
  const existing = existsSync(path) ? (await readAssignmentFile(path)).text : undefined;
  return { week, rules, path, text: formatAssignment(week, rules), existing };
}

export function compareWithDisk({ week, rules, text, existing = text }: WeekFile): Difference {
  if (existing === text) return 'none';
  // Goals earn no points and vary between releases.
  const goals = /"goals": \[[^\]]*\]/;
  const matches = (other: string) => existing.replace(goals, '') === other.replace(goals, '');
  if (matches(text)) return 'goals';
  return listEarlierAssignments(week, rules).some(matches) ? 'release' : 'content';
}

/**
 * Makes the best attempt count, so that a late fix can't lower a grade. A plan that is already in
 * the folder and counts the last attempt keeps doing so, in added weeks too, because a class's
 * rules mustn't change in the middle of its term.
 */
export function preferBestAttempts(files: readonly WeekFile[]): readonly WeekFile[] {
  const best = files.map((file) => {
    const rules: WeekRules = { ...file.rules, attempts: 'best' };
    return { ...file, rules, text: formatAssignment(file.week, rules) };
  });
  return countConflicts(files) < countConflicts(best) ? files : best;
}

function countConflicts(files: readonly WeekFile[]): number {
  return files.filter((file) => compareWithDisk(file) === 'content').length;
}

/** Lists the files that writing would change, and whose old or new deadline has passed. */
export async function listChangedPastFiles(
  files: readonly WeekFile[],
  catalog: readonly Exercise[],
): Promise<string[]> {
  const paths: string[] = [];
  for (const { path, text, existing = text } of files) {
    if (existing === text) continue;
    const isPast = await Promise.all(
      [existing, text].map((each) => isPastDue(each, path, catalog)),
    );
    if (isPast.includes(true)) paths.push(path);
  }
  return paths;
}

/** An invalid file has no deadline. */
async function isPastDue(
  text: string,
  path: string,
  catalog: readonly Exercise[],
): Promise<boolean> {
  try {
    const { dueMs } = await readAssignment({ text, path }, catalog);
    return dueMs !== null && dueMs < Date.now();
  } catch (error) {
    if (error instanceof ClassInputError) return false;
    throw error;
  }
}
