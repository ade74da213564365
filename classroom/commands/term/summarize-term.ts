import type { Exercise } from '../../../exercises/index.ts';
import { pluralize } from '../../../text/words.ts';
import type { StoredAnswers } from '../../inputs/assignment/answers.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { formatOutOption } from '../../inputs/common/out-option.ts';
import { createExportResult, type ExportResult } from '../../outputs/export/export-result.ts';
import type { FillOptions } from '../../outputs/export/lms-table/table-file.ts';
import { checkTermStaleness } from '../../results/setup/staleness.ts';
import type { StoreOptions } from '../../store/open-store.ts';
import { listAtRisk } from './at-risk.ts';
import { exportTerm } from './export-term.ts';
import type { TermFormat } from './formats.ts';
import { linkLearners } from './link-learners.ts';
import { isMarkTable, readMarkTables } from './mark-table.ts';
import { listNotes, listUnresolved } from './remarks.ts';
import { computeTerm, type Term, type TermRules } from './term.ts';
import { readWeeks, saveLinks, validateParts, type Week, type WeightOverride } from './week.ts';
import { describeRules } from './wording.ts';
import { writeTermPage } from './write-page.ts';

/** The options of `class term`. */
export interface TermRequest extends TermRules, FillOptions {
  /** The weeks' folders, and any tables of marks. */
  readonly folders: readonly string[];
  readonly weights: readonly WeightOverride[];
  /** New answers about who is who. */
  readonly answer?: StoredAnswers;
  /** The percentage below which a student counts as falling behind. */
  readonly behind: number;
  /** The folder for the HTML report. If absent, none is written. */
  readonly out?: string | undefined;
  /** If absent, the result is a human-readable summary. */
  readonly format?: TermFormat | undefined;
}

/**
 * Combines the weekly classes into term grades, writes the report, and returns the export or a
 * summary. Throws ClassInputError.
 */
export async function summarizeTerm(
  request: TermRequest,
  catalog: readonly Exercise[],
  options?: StoreOptions,
): Promise<ExportResult> {
  const { weights, format, out } = request;
  const sources = request.folders.filter(isMarkTable);
  const folders = request.folders.filter((path) => !sources.includes(path));
  validateParts(folders, sources, weights);
  const { weeks, waiting } = await readWeeks(folders, weights, catalog, options);
  validateWeights(weeks, request.drop);
  const linked = linkLearners(weeks, request.answer);
  const homework = computeTerm(request, weeks, linked);
  const tables = await readMarkTables(sources, weights, homework);
  const term = tables.length > 0 ? computeTerm(request, weeks, linked, tables) : homework;
  const atRisk = listAtRisk(term, request.behind);
  const exported = format
    ? await exportTerm(term, format, request)
    : createExportResult(formatSummary(term, atRisk.length));
  for (const [week, links] of linked.answered)
    await saveLinks({ ...week, links }, catalog, options);
  const page =
    out === undefined
      ? []
      : [`Term report: ${writeTermPage(term, atRisk, out)}`, ...describeOutdatedPages(weeks)];
  const unresolved = [
    ...listUnresolved(term),
    ...term.questions.flatMap(({ text, remedy }) => [text, ...remedy.split('\n')]),
  ];
  const staleness = await checkTermStaleness(weeks, catalog);
  const remarks = [
    ...page,
    ...waiting.map((folder) => `${folder} isn't graded yet, so it doesn't count.`),
    ...exported.remarks,
    ...listNotes(term),
    ...unresolved,
    ...staleness.remarks,
  ];
  const complete = exported.complete && unresolved.length === 0 && !staleness.isStale;
  return { data: exported.data, remarks, complete };
}

function describeOutdatedPages(weeks: readonly Week[]): string[] {
  const folders = weeks.filter((week) => week.hasOutdatedPages).map(({ folder }) => folder);
  return folders.map(
    (folder) =>
      `It links to pages in ${folder} that may be out of date. To update them, run \`class report ${formatOutOption(folder)}\`.`,
  );
}

function validateWeights(weeks: readonly Week[], drop: number): void {
  const { length } = weeks.filter(({ weight }) => weight > 0);
  if (length === 0)
    throw new ClassInputError('No week has a weight above 0.', 'Set one: --weight FOLDER=1');
  if (drop >= length)
    throw new ClassInputError(
      `--drop is ${drop}, but the term has only ${pluralize(length, 'week')} with a weight.`,
      `Use a number below ${length}.`,
    );
}

function formatSummary(term: Term, atRiskCount: number): string {
  const { rows, weeks, tables } = term;
  const graded = rows.filter(({ total }) => total !== null).length;
  return [
    `${pluralize(rows.length, 'student')}, ${pluralize(weeks.length, 'week')}${tables.length > 0 ? `, ${pluralize(tables.length, 'table')}` : ''}:`,
    ...[...weeks, ...tables].map(({ title, weight }) => `  ${title}, weight ${weight}`),
    describeRules(term),
    ...weeks.flatMap(({ title, copies = [] }) =>
      copies.length > 0
        ? `${title} has ${pluralize(copies.length, 'set')} of identical files, listed in the report.`
        : [],
    ),
    `Graded: ${graded}. Falling behind: ${atRiskCount}.\n`,
  ].join('\n');
}
