import { pluralize } from '../../../text/words.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import { describeUncertainGrades } from '../../points/gradebook/uncertain-times.ts';
import { hasRoster } from './link-learners.ts';
import { isPending, type MarkTable, type Term, type TermRow, type WeekStatus } from './term.ts';
import type { Week } from './week.ts';

/** Lists what keeps the term's grades from being final, and how to resolve each item. */
export function listUnresolved(term: Term): string[] {
  return term.weeks
    .filter(({ weight }) => weight > 0)
    .flatMap((week) => listUnresolvedInWeek(term, week));
}

function listUnresolvedInWeek({ rows }: Term, week: Week): string[] {
  const { folder, grades } = week;
  if (!grades)
    return [
      `${folder} hasn't been graded yet, so no one has a term grade. Grade it, or leave it out to see the grades so far.`,
    ];
  const rowsWaitingFor = (wanted: WeekStatus) =>
    rows.filter(
      ({ status, cells }) =>
        status === 'ungraded' &&
        cells.some((cell) => cell.week === week && cell.status === wanted && isPending(cell)),
    );
  const { length: questions } = grades.questions;
  return [
    ...describeRows(
      rowsWaitingFor('ungraded'),
      `${folder}: no grade yet for`,
      "That week's report explains why. Resolve it there, or add --zeros to count it as 0.",
    ),
    ...describeRows(
      rowsWaitingFor('unknown'),
      hasRoster(week)
        ? `${folder}: its roster doesn't include`
        : `${folder} has no roster, and no work from`,
      'Grade it with a roster that includes them, or add --zeros to count it as 0.',
    ),
    ...(questions > 0
      ? [`${folder}: this week's report has ${pluralize(questions, 'question')} for you.`]
      : []),
  ];
}

/** Lists informational notes that don't block any grade. */
export function listNotes({ rules, rows, weeks, tables, unenrolled, linkNotes }: Term): string[] {
  const rowsWithStatus = (wanted: WeekStatus) =>
    rows.filter(({ cells }) => cells.some(({ status }) => status === wanted));
  const unknown = unenrolled.flatMap((person) =>
    [...person].map(([{ folder }, { learner }]) => `${learner.id} in ${folder}`),
  );
  const isSkipped = rules.absent === 'skip';
  return [
    ...linkNotes,
    ...tables.flatMap((table) => describeTable(table, rows)),
    ...describeRows(
      rowsWithStatus('not-joined'),
      'Joined late:',
      isSkipped ? "Their earlier weeks don't count." : 'Their earlier weeks count as 0.',
    ),
    ...describeRows(
      rowsWithStatus('left'),
      'Left the class:',
      isSkipped
        ? 'They get no grade. With --absent zero, their missing weeks count as 0.'
        : 'Their later weeks count as 0.',
    ),
    ...(unknown.length > 0
      ? [`Not in any roster, so not graded: ${formatNameList(unknown)}.`]
      : []),
    ...weeks.flatMap(({ folder, conflicts = [] }) => conflicts.map((text) => `${folder}: ${text}`)),
    ...weeks
      .filter(({ shortfalls = [] }) => shortfalls.length > 0)
      .map(
        ({ folder }) =>
          `${folder}: some work earns less than its archive recorded. That week's report says why.`,
      ),
    ...weeks
      .filter(({ grades }) => grades && describeUncertainGrades(grades).length > 0)
      .map(
        ({ folder }) =>
          `${folder}: some submission times are uncertain. That week's report lists them.`,
      ),
  ];
}

function describeTable(
  { title, column, weight, marks, skipped, shortNames }: MarkTable,
  rows: readonly TermRow[],
): string[] {
  const count = [...marks.values()].filter(({ status }) => status === 'graded').length;
  const rowsWith = (status?: string) =>
    rows.filter((row) => row.status !== 'left' && marks.get(row.learner)?.status === status);
  const others =
    skipped.length > 0 ? ` Rows that aren't students: ${formatNameList(skipped)}.` : '';
  return [
    `${title}: ${pluralize(count, 'mark')} in the column "${column}", with weight ${weight}.${others}`,
    ...(shortNames.length > 0 ? [`In ${title}, ${shortNames.join(', ')}.`] : []),
    ...describeRows(
      rowsWith(undefined),
      `${title} has no mark for`,
      "It's left out of their grades. To count it as 0, enter 0.",
    ),
    ...describeRows(
      rowsWith('excused'),
      `Excused from ${title}:`,
      "It's left out of their grades.",
    ),
  ];
}

function describeRows(rows: readonly TermRow[], prefix: string, suffix: string): string[] {
  const names = rows.map(({ learner }) => formatLearnerName(learner));
  return names.length > 0 ? [`${prefix} ${formatNameList(names)}. ${suffix}`] : [];
}
