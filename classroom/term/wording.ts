import { countNoun } from '../../text/words.ts';
import { roundPoints } from '../gradebook/points.ts';
import type { StoredLearner } from '../store/parse-rows.ts';
import type { Term, TermCell, WeekStatus } from './term.ts';

/** How a week's or a term's status is told. */
export const statusWords: Readonly<Record<WeekStatus, string>> = {
  graded: 'graded',
  'not-submitted': 'not submitted',
  excused: 'excused',
  'not-joined': 'not joined yet',
  left: 'left',
  ungraded: 'no grade yet',
  unknown: 'not in this week',
  ahead: 'not graded yet',
};

/** `87.5%`. */
export function tellPercent(percent: number): string {
  return `${roundPoints(percent)}%`;
}

/** A learner with name and id. */
export function tellLearner({ id, name }: StoredLearner): string {
  return name === id ? id : `${name} (${id})`;
}

/** What a week's number does not say by itself. */
export function listCellNotes({ status, dropped, row }: TermCell): string[] {
  return [
    status !== 'graded' && statusWords[status],
    status === 'graded' && row!.percentOff > 0 && 'late',
    dropped && 'dropped',
  ].filter((note) => note !== false);
}

/** How the grade is made, in a sentence or two. */
export function tellRules({ rules: { drop, absent, zeros }, weeks }: Term): string {
  const areEqual = new Set(weeks.map(({ weight }) => weight)).size === 1;
  return [
    areEqual ? 'All weeks count equally.' : 'Each week counts according to its weight.',
    drop > 0 &&
      `Each student's lowest ${drop === 1 ? 'week is' : `${countNoun(drop, 'week')} are`} dropped.`,
    absent === 'zero' && 'Weeks before a student joined or after they left count as 0.',
    zeros && 'Ungraded work counts as 0.',
  ]
    .filter(Boolean)
    .join(' ');
}
