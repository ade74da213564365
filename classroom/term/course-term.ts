import type { Exercise } from '../../exercises/index.ts';
import { countNoun } from '../../text/words.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { ExportOptions } from '../export/export.ts';
import type { ExportResult } from '../export/export-result.ts';
import type { FillOptions } from '../export/lms-table/table-file.ts';
import type { StoreOptions } from '../store/open-store.ts';
import { listBehind } from './behind.ts';
import { exportTerm } from './export-term.ts';
import type { TermFormat } from './formats.ts';
import { listNotes, listOpen } from './remarks.ts';
import { makeTerm, type Term, type TermRules } from './term.ts';
import { type GivenWeight, readWeeks, type Week } from './week.ts';
import { tellRules } from './wording.ts';
import { writeTermPage } from './write-page.ts';

/** What a teacher wants of a term. */
export interface TermRequest extends TermRules, FillOptions, Pick<ExportOptions, 'into'> {
  readonly folders: readonly string[];
  readonly weights: readonly GivenWeight[];
  /** Below this percentage a learner falls behind. */
  readonly behind: number;
  /** The folder for the page; absent: none is written. */
  readonly out?: string | undefined;
  /** Absent: a summary for people. */
  readonly format?: TermFormat | undefined;
}

/** Sums up the weeks, writes the page, and gives the export or a summary. Throws ClassInputError. */
export async function sumUpTerm(
  request: TermRequest,
  catalog: readonly Exercise[],
  options?: StoreOptions,
): Promise<ExportResult> {
  const { folders, weights, format, out } = request;
  const weeks = await readWeeks(folders, weights, catalog, options);
  checkCounting(weeks, request.drop);
  const term = makeTerm(request, weeks);
  const behind = listBehind(term, request.behind);
  const { data, remarks, complete } = format
    ? await exportTerm(term, format, request)
    : { data: summaryOf(term, behind.length), remarks: [], complete: true };
  const page = out === undefined ? [] : [`Term report: ${writeTermPage(term, behind, out)}`];
  const open = listOpen(term);
  const told = [...page, ...remarks, ...listNotes(term), ...open];
  return { data, remarks: told, complete: complete && open.length === 0 };
}

function checkCounting(weeks: readonly Week[], drop: number): void {
  const { length } = weeks.filter(({ weight }) => weight > 0);
  if (length === 0)
    throw new ClassInputError('No week has a weight above 0.', 'Set one: --weight FOLDER=1');
  if (drop >= length)
    throw new ClassInputError(
      `--drop is ${drop}, but the term has only ${countNoun(length, 'week')} with a weight.`,
      `Use a number below ${length}.`,
    );
}

function summaryOf(term: Term, behind: number): string {
  const { rows, weeks } = term;
  const graded = rows.filter(({ total }) => total !== null).length;
  return [
    `${countNoun(rows.length, 'student')}, ${countNoun(weeks.length, 'week')}:`,
    ...weeks.map(({ title, weight }) => `  ${title}, weight ${weight}`),
    tellRules(term),
    `Graded: ${graded}. Falling behind: ${behind}.\n`,
  ].join('\n');
}
