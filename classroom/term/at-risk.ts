import type { Term, TermCell, TermRow } from './term.ts';
import { formatPercent } from './wording.ts';

/** A student who is falling behind, with one sentence per reason. */
export interface AtRiskLearner {
  readonly row: TermRow;
  readonly reasons: readonly string[];
}

/**
 * Returns a reason if it finds a sign that a student is falling behind. `graded` holds their weeks
 * that have a grade, earliest first, and `minPercent` is the lowest acceptable score.
 */
type WarningCheck = (
  graded: readonly TermCell[],
  minPercent: number,
  row: TermRow,
) => string | false;

const warningChecks: readonly WarningCheck[] = [
  (graded) => {
    const missed = takeLastWhile(graded, ({ status }) => status === 'not-submitted');
    return missed.length > 0 && `Submitted nothing for ${titlesOf(missed)}.`;
  },
  (graded, minPercent) => {
    const last = graded.at(-1);
    if (last?.status !== 'graded' || last.percent! >= minPercent) return false;
    return `${formatPercent(last.percent!)} in ${last.week.title}.${describeLostPoints(last)}`;
  },
  (graded) => {
    const late = takeLastWhile(
      graded,
      ({ status, row }) => status === 'graded' && row!.percentOff > 0,
    );
    return late.length > 1 && `Late for ${titlesOf(late)}.`;
  },
  (_, minPercent, row) =>
    listLowMarks(row, minPercent)
      .map(({ table, percent }) => `${formatPercent(percent!)} in ${table.title}.`)
      .join(' '),
  (graded, minPercent, row) => {
    const { soFar } = row;
    const low = [
      ...graded
        .filter(({ percent, dropped }) => !dropped && percent! < minPercent)
        .map(({ week }) => week.title),
      ...listLowMarks(row, minPercent).map(({ table }) => table.title),
    ];
    if (soFar === null || soFar >= minPercent || low.length === 0) return false;
    return `Below ${minPercent}% for the term, because of ${low.join(', ')}.`;
  },
];

/**
 * Lists the students who are falling behind, lowest score first. Ungraded work is never held
 * against them.
 */
export function listAtRisk({ rows }: Term, minPercent: number): AtRiskLearner[] {
  return rows
    .filter(({ cells }) => !cells.some(({ status }) => status === 'left'))
    .map((row) => {
      const graded = row.cells.filter(
        ({ status, week }) => week.weight > 0 && ['graded', 'not-submitted'].includes(status),
      );
      return {
        row,
        reasons: warningChecks.flatMap((check) => check(graded, minPercent, row) || []),
      };
    })
    .filter(({ reasons }) => reasons.length > 0)
    .sort((a, b) => a.row.soFar! - b.row.soFar!);
}

/** Returns the run of most recent weeks that all satisfy `predicate`. */
function takeLastWhile(
  cells: readonly TermCell[],
  predicate: (cell: TermCell) => boolean,
): TermCell[] {
  return cells.slice(cells.findLastIndex((cell) => !predicate(cell)) + 1);
}

function listLowMarks({ marks }: TermRow, minPercent: number): TermRow['marks'] {
  return marks.filter(
    ({ table, percent }) => table.weight > 0 && percent !== null && percent < minPercent,
  );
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
