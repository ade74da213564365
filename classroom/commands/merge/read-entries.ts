import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { isFinal, rescale } from '../../points/gradebook/overrides.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import type { Adjustment, Change } from '../../store/adjustments.ts';
import { getLocation } from '../../store/corrections.ts';
import { hashRow, isChoice } from '../../store/hash-row.ts';
import { findUpload } from '../../uploads/times/upload-record.ts';
import { findLastAddition } from './additions.ts';
import type { ClassSnapshot } from './class-snapshot.ts';
import { placeComment } from './commented-jobs.ts';
import type { LogEntry } from './merge-logs.ts';

/** An adjustment, ready to be merged. */
export interface Entry extends LogEntry {
  readonly row: Adjustment;
  /** If the row takes back work, the row that added it. */
  readonly takenBack: Adjustment<'additions'> | undefined;
  /** If the row is a comment, its line in my file that counts, or null if the line is gone. */
  readonly line: number | null;
}

/**
 * Turns either side's rows into log entries. Rows have no ids of their own, so a row is recognized
 * by its subject, its content, and the number of identical rows before it.
 */
export async function readEntries(
  rows: readonly Adjustment[],
  mine: ClassSnapshot,
  copy: OpenedClass,
): Promise<Entry[]> {
  const entries: Entry[] = [];
  const counts = new Map<string, number>();
  const lastContents = new Map<string, string>();
  for (const [index, row] of rows.entries()) {
    const takesBack = row.table === 'additions' && !row.work;
    const takenBack = takesBack ? findLastAddition(rows.slice(0, index), row.learner) : undefined;
    if (takesBack && !takenBack) continue;
    const line = row.table === 'comments' ? await placeComment(row, mine, copy) : null;
    const identify = (one: Adjustment) =>
      JSON.stringify([one.table, ...getSubject({ row: one, takenBack, line }, mine)]);
    const subject = identify(row);
    const parent =
      row.table === 'overrides' && row.group ? identify({ ...row, group: null }) : undefined;
    const content = subject + hashRow(row);
    // A regrade repeats a choice if its attempt gets another number. That's still the same entry.
    const isRenumbering = isChoice(row) && lastContents.get(subject) === content;
    if (!isRenumbering) counts.set(content, (counts.get(content) ?? 0) + 1);
    lastContents.set(subject, content);
    const id = `${content} ${counts.get(content)}`;
    entries.push({
      id,
      subject,
      parent,
      value: getValue(row, mine.course.rules()),
      row,
      takenBack,
      line,
    });
  }
  return entries;
}

/** Identifies what a row sets, within its table. */
function getSubject(
  { row, takenBack, line }: Omit<Entry, keyof LogEntry>,
  mine: ClassSnapshot,
): unknown[] {
  const { learner, uploadId }: Change = row;
  const target = [learner, uploadId];
  switch (row.table) {
    case 'overrides':
      return [target, row.exercise, row.group];
    case 'decisions':
      return [row.learner, row.about];
    case 'comments':
      return [target, row.exercise, line ?? [row.job, row.line]];
    case 'marks':
      return [row.learner, row.exercise, row.upload];
    case 'overall_comments':
    case 'extensions':
      return [target];
    case 'additions':
      return [row.learner, (takenBack ?? row).work!.source];
    case 'time_corrections': {
      const upload = findUpload(mine.uploads.get(row.learner) ?? [], row.upload);
      // A team shares its uploads.
      return upload ? [getLocation(upload)] : [row.learner, row.upload];
    }
  }
}

/**
 * Returns what a row sets its subject to, or null if it removes it. A reason that only teachers see
 * is never part of that, so two markers who excuse the same student agree.
 */
function getValue(row: Adjustment, rules: GradingRules): LogEntry['value'] {
  switch (row.table) {
    case 'overrides': {
      const points = rescale(row, rules).points ?? [row.points, row.worth];
      return row.points === null ? null : JSON.stringify([points, isFinal(row), row.reason]);
    }
    case 'decisions':
      return row.value;
    case 'comments':
    case 'overall_comments':
      return row.text;
    case 'marks':
      return Number(row.marked);
    case 'extensions':
      return row.extension && JSON.stringify(row.extension);
    case 'additions':
      return row.work?.submittedMs ?? null;
    case 'time_corrections':
      return row.submittedMs;
  }
}
