import { countNoun } from '../../text/words.ts';
import { formatNameList } from '../pages/format-name-list.ts';
import { describeUncertainGrades } from '../pages/uncertain-times.ts';
import { hasRoster } from './follow-learners.ts';
import { isWaitedFor, type Term, type TermRow, type WeekStatus } from './term.ts';
import type { Week } from './week.ts';
import { tellLearner } from './wording.ts';

/** What keeps a term's grades from being final, each with what to do. */
export function listOpen(term: Term): string[] {
  return term.weeks.filter(({ weight }) => weight > 0).flatMap((week) => listOpenIn(term, week));
}

function listOpenIn({ rows }: Term, week: Week): string[] {
  const { folder, grades } = week;
  if (!grades)
    return [
      `${folder} hasn't been graded yet, so no one has a term grade. Grade it, or leave it out to see the grades so far.`,
    ];
  const waiting = (wanted: WeekStatus) =>
    rows.filter(
      ({ status, cells }) =>
        status === 'ungraded' &&
        cells.some((cell) => cell.week === week && cell.status === wanted && isWaitedFor(cell)),
    );
  const { length: questions } = grades.questions;
  return [
    ...tellOf(
      waiting('ungraded'),
      `${folder}: no grade yet for`,
      "That week's report explains why. Resolve it there, or add --zeros to count it as 0.",
    ),
    ...tellOf(
      waiting('unknown'),
      hasRoster(week)
        ? `${folder}: its roster doesn't include`
        : `${folder} has no roster, and no work from`,
      'Grade it with a roster that includes them, or add --zeros to count it as 0.',
    ),
    ...(questions > 0
      ? [`${folder}: this week's report has ${countNoun(questions, 'question')} for you.`]
      : []),
  ];
}

/** What the teacher should know although it holds no grade back. */
export function listNotes({ rules, rows, weeks, strangers }: Term): string[] {
  const having = (wanted: WeekStatus) =>
    rows.filter(({ cells }) => cells.some(({ status }) => status === wanted));
  const unknown = strangers.flatMap((person) =>
    [...person].map(([{ folder }, { learner }]) => `${learner.id} in ${folder}`),
  );
  const isSkipped = rules.absent === 'skip';
  return [
    ...tellOf(
      having('not-joined'),
      'Joined late:',
      isSkipped ? "Their earlier weeks don't count." : 'Their earlier weeks count as 0.',
    ),
    ...tellOf(
      having('left'),
      'Left the class:',
      isSkipped
        ? 'They get no grade. With --absent zero, their missing weeks count as 0.'
        : 'Their later weeks count as 0.',
    ),
    ...(unknown.length > 0
      ? [`Not in any roster, so not graded: ${formatNameList(unknown)}.`]
      : []),
    ...weeks.flatMap(({ folder, grades }) =>
      grades && describeUncertainGrades(grades).length > 0
        ? [`${folder}: some submission times are uncertain. That week's report lists them.`]
        : [],
    ),
  ];
}

function tellOf(rows: readonly TermRow[], before: string, after: string): string[] {
  const names = rows.map(({ learner }) => tellLearner(learner));
  return names.length > 0 ? [`${before} ${formatNameList(names)}. ${after}`] : [];
}
