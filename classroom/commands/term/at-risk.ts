import type { Term, TermCell, TermRow } from './term.ts';
import { formatPercent } from './wording.ts';

/** A student who is falling behind, with one sentence per reason. */
export interface AtRiskLearner {
  readonly row: TermRow;
  readonly reasons: readonly string[];
}

/**
 * Lists the students who are falling behind, lowest score first. Ungraded work is never held
 * against them.
 */
export function listAtRisk({ rows }: Term, minPercent: number): AtRiskLearner[] {
  return rows
    .filter(({ cells }) => !cells.some(({ status }) => status === 'left'))
    .map((row) => ({ row, reasons: listReasons(row, minPercent) }))
    .filter(({ reasons }) => reasons.length > 0)
    .sort((a, b) => a.row.soFar! - b.row.soFar!);
}

/** Lists the signs that a student is falling behind. `minPercent` is the lowest acceptable score. */
function listReasons({ cells, marks, soFar }: TermRow, minPercent: number): string[] {
  const isLow = (percent: number | null) => percent !== null && percent < minPercent;
  const graded = cells.filter(
    ({ status, week }) => week.weight > 0 && ['graded', 'not-submitted'].includes(status),
  );
  const last = graded.at(-1);
  const missed = takeLastWhile(graded, ({ status }) => status === 'not-submitted');
  const late = takeLastWhile(
    graded,
    ({ status, row }) => status === 'graded' && row!.percentOff > 0,
  );
  const lowMarks = marks.filter(({ table, percent }) => table.weight > 0 && isLow(percent));
  const lowWeeks = graded.filter(({ percent, dropped }) => !dropped && isLow(percent));
  const lowParts = [...lowWeeks.map(({ week }) => week), ...lowMarks.map(({ table }) => table)];
  return [
    missed.length > 0 && `Submitted nothing for ${titlesOf(missed)}.`,
    last?.status === 'graded' &&
      isLow(last.percent) &&
      `${formatPercent(last.percent!)} in ${last.week.title}.${describeLostPoints(last)}`,
    late.length > 1 && `Late for ${titlesOf(late)}.`,
    lowMarks.length > 0 &&
      lowMarks
        .map(({ table, percent }) => `${formatPercent(percent!)} in ${table.title}.`)
        .join(' '),
    isLow(soFar) &&
      lowParts.length > 0 &&
      `Below ${minPercent}% for the term, because of ${lowParts.map(({ title }) => title).join(', ')}.`,
  ].filter((reason) => reason !== false);
}

/** Returns the run of most recent weeks that all satisfy `predicate`. */
function takeLastWhile(
  cells: readonly TermCell[],
  predicate: (cell: TermCell) => boolean,
): TermCell[] {
  return cells.slice(cells.findLastIndex((cell) => !predicate(cell)) + 1);
}

function titlesOf(cells: readonly TermCell[]): string {
  return cells.map(({ week }) => week.title).join(', ');
}

function describeLostPoints({ row, week }: TermCell): string {
  const { exercises } = week.grades!.rules;
  const titles = exercises.flatMap(({ title }, i) =>
    row!.cells[i]!.status === 'passed' ? [] : title,
  );
  const late = row!.percentOff > 0 ? ` Late penalty: ${row!.percentOff}%.` : '';
  return `${titles.length > 0 ? ` Not passed: ${titles.join('; ')}.` : ''}${late}`;
}
