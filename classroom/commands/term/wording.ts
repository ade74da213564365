import { pluralize } from '../../../text/words.ts';
import { roundPoints } from '../../points/gradebook/points.ts';
import type { Mark } from './parse-mark.ts';
import type { Term, TermCell, WeekStatus } from './term.ts';

/** Labels for the status of a week, mark or term. */
export const statusLabels: Readonly<Record<WeekStatus | Mark['status'], string>> = {
  graded: 'graded',
  'not-submitted': 'not submitted',
  excused: 'excused',
  'not-joined': 'not joined yet',
  left: 'left',
  ungraded: 'no grade yet',
  unknown: 'not in this week',
  ahead: 'not graded yet',
  'no-mark': 'no mark',
};

/** Formats a percentage, such as `87.5%`. */
export function formatPercent(percent: number): string {
  return `${roundPoints(percent)}%`;
}

/** Returns the notes to show under a week's score, such as "late" or "dropped". */
export function listCellNotes({ status, dropped, row }: TermCell): string[] {
  return [
    status !== 'graded' && statusLabels[status],
    status === 'graded' && row!.percentOff > 0 && 'late',
    dropped && 'dropped',
  ].filter((note) => note !== false);
}

/** Describes how the term grade is calculated. */
export function describeRules({ rules: { drop, absent, zeros }, weeks, tables }: Term): string {
  const areEqual = new Set(weeks.map(({ weight }) => weight)).size === 1;
  return [
    areEqual ? 'All weeks count equally.' : 'Each week counts according to its weight.',
    drop > 0 &&
      `Each student's lowest ${drop === 1 ? 'week is' : `${pluralize(drop, 'week')} are`} dropped.`,
    absent === 'zero' && 'Weeks before a student joined or after they left count as 0.',
    zeros && 'Ungraded work counts as 0.',
    tables.length > 0 &&
      'A table of marks counts only for students who have a mark in it, and is never dropped.',
  ]
    .filter(Boolean)
    .join(' ');
}
