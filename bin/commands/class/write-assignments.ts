import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import type { Exercise } from '../../../exercises/index.ts';
import { formatDueDay, formatTopics, type Week, type WeekRules } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';
import { requireDirectoryPath } from './require-directory-path.ts';
import {
  compareWithDisk,
  type Difference,
  getWeekPath,
  listChangedPastFiles,
  preferBestAttempts,
  readWeekFile,
  type WeekFile,
} from './week-files.ts';

/** The options of `class plan` that say where and whether to write. */
export interface WriteOptions {
  readonly out?: string;
  readonly force?: boolean;
}

const keptNotes: Partial<Record<Difference, string>> = {
  goals: '  (kept; --force updates its goals)',
  release: '  (kept from an earlier release)',
};

/** Writes an assignment file for each week of a plan, and lists them. `rules` has one per week. */
export async function writeAssignments(
  weeks: readonly Week[],
  rules: readonly WeekRules[],
  catalog: readonly Exercise[],
  { out = 'assignments', force = false }: WriteOptions,
): Promise<void> {
  const { period, timeZone, percentPerDay = 0 } = rules[0]!;
  requireDirectoryPath(out);
  const planned = await Promise.all(weeks.map((week, i) => readWeekFile(out, week, rules[i]!)));
  const prefersBest = percentPerDay > 0 && weeks[0]!.milestones.length > 0;
  const files = prefersBest ? preferBestAttempts(planned) : planned;
  const past = formatPaths(await listChangedPastFiles(files, catalog));
  if (!force) rejectConflicts(files, past);
  mkdirSync(out, { recursive: true });
  printText(files.map((file) => writeWeek(file, force)).join(''));
  if (force && past) printText(`\nPast ${period}s that were replaced:${past}\n`);
  const next = getWeekPath(out, period, files.length + 1);
  if (existsSync(next)) printText(`\nThe files from ${next} on belong to another plan.\n`);
  printText(`\nEach assignment is due at 23:59 (${timeZone}).\n`);
  if (prefersBest) printText(`${describeAttempts(files[0]!.rules)}\n`);
  printText(`Send students each ${period}'s file to save in their workspace.\n`);
}

function rejectConflicts(files: readonly WeekFile[], past: string): void {
  const conflicts = files.filter((file) => compareWithDisk(file) === 'content');
  if (conflicts.length === 0) return;
  const warning = past && `\nPast ${files[0]!.rules.period}s that --force would replace:${past}`;
  throw new UsageError(
    `Nothing was written, because these files already exist with different content: ${conflicts.map(({ path }) => path).join(', ')}.`,
    `Choose another folder with --out, or add --force to overwrite them.${warning}`,
  );
}

function formatPaths(paths: readonly string[]): string {
  return paths.map((path) => `\n  ${path}`).join('');
}

/** Writes a file unless it's kept, and returns its rows of the list. */
function writeWeek(file: WeekFile, force: boolean): string {
  const { week, rules, path, text, existing } = file;
  const difference = compareWithDisk(file);
  const isReplaced = force && difference !== 'none';
  if (isReplaced || existing === undefined) writeFileSync(path, text);
  const note = isReplaced ? '  (replaced)' : (keptNotes[difference] ?? '');
  return `${path}  ${formatDueDay(rules.dueDay)}${note}\n  ${formatTopics(week)}\n`;
}

function describeAttempts({ attempts }: WeekRules): string {
  if (attempts === 'best') return "Each exercise's best attempt counts, after its late penalty.";
  return [
    'This plan still counts the last attempt, so a late fix can lower a grade.',
    'To count the best one instead, add "attempts": "best" to a file.',
  ].join('\n');
}
