import type { Term, TermCell, TermRow } from './term.ts';
import { tellPercent } from './wording.ts';

/** A learner who falls behind, and why, a sentence each. */
export interface Behind {
  readonly row: TermRow;
  readonly reasons: readonly string[];
}

/** The learner's weeks that have a grade of their own, the earliest first, and the percentage that is too low. */
type Sign = (graded: readonly TermCell[], least: number, row: TermRow) => string | false;

const signs: readonly Sign[] = [
  (graded) => {
    const missed = lastInRow(graded, ({ status }) => status === 'not-submitted');
    return missed.length > 0 && `Submitted nothing for ${titlesOf(missed)}.`;
  },
  (graded, least) => {
    const last = graded.at(-1);
    if (last?.status !== 'graded' || last.percent! >= least) return false;
    return `${tellPercent(last.percent!)} in ${last.week.title}.${tellUnpassed(last)}`;
  },
  (graded) => {
    const late = lastInRow(graded, ({ status, row }) => status === 'graded' && row!.percentOff > 0);
    return late.length > 1 && `Late for ${titlesOf(late)}.`;
  },
  (graded, least, { soFar }) => {
    const low = graded.filter(({ percent, dropped }) => !dropped && percent! < least);
    if (soFar === null || soFar >= least || low.length === 0) return false;
    return `Below ${least}% for the term, because of ${titlesOf(low)}.`;
  },
];

/** Who falls behind, the lowest first. What has no grade is never held against a learner. */
export function listBehind({ rows }: Term, least: number): Behind[] {
  return rows
    .filter(({ cells }) => !cells.some(({ status }) => status === 'left'))
    .map((row) => {
      const graded = row.cells.filter(
        ({ status, week }) => week.weight > 0 && ['graded', 'not-submitted'].includes(status),
      );
      return { row, reasons: signs.flatMap((sign) => sign(graded, least, row) || []) };
    })
    .filter(({ reasons }) => reasons.length > 0)
    .sort((a, b) => a.row.soFar! - b.row.soFar!);
}

/** The last weeks, as far back as something holds for each. */
function lastInRow(cells: readonly TermCell[], holds: (cell: TermCell) => boolean): TermCell[] {
  return cells.slice(cells.findLastIndex((cell) => !holds(cell)) + 1);
}

function titlesOf(cells: readonly TermCell[]): string {
  return cells.map(({ week }) => week.title).join(', ');
}

function tellUnpassed({ row, week }: TermCell): string {
  const { exercises } = week.grades!.rules;
  const titles = exercises.flatMap(({ title }, i) =>
    row!.cells[i]!.status === 'passed' ? [] : title,
  );
  const late = row!.percentOff > 0 ? ` Late penalty: ${row!.percentOff}%.` : '';
  return `${titles.length > 0 ? ` Not passed: ${titles.join('; ')}.` : ''}${late}`;
}
