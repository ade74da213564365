import { createDefaultAssignment } from '../../inputs/assignment/assignment.ts';
import { getExtensionDays } from '../../inputs/assignment/late-policy.ts';
import { extensionColumn } from '../../inputs/assignment/vocabulary.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { formatCsv } from '../../inputs/tables/format-csv.ts';
import { createExportResult, type ExportResult } from '../../outputs/export/export-result.ts';
import { fillCanvas, noCanvasGradebookError } from '../../outputs/export/lms-table/canvas.ts';
import { fillTable } from '../../outputs/export/lms-table/fill-table.ts';
import { exportMoodleCsv, fillMoodle } from '../../outputs/export/lms-table/moodle.ts';
import type { FillOptions, TableFile } from '../../outputs/export/lms-table/table-file.ts';
import type { Gradebook, GradebookRow } from '../../points/gradebook/gradebook.ts';
import { roundPoints } from '../../points/gradebook/points.ts';
import type { TermFormat } from './formats.ts';
import type { Term, TermCell, TermRow } from './term.ts';

/**
 * Exports the grades of a term (a series of weekly assignments). With `options.into`, the table
 * formats fill in the school's existing gradebook file instead of creating a new one. Throws
 * ClassInputError if the format needs an option that's missing.
 */
export async function exportTerm(
  term: Term,
  format: TermFormat,
  options: FillOptions = {},
): Promise<ExportResult> {
  if (format === 'json') return createExportResult(formatTermJson(term));
  if (options.into) {
    const fill = { csv: fillTable, canvas: fillCanvas, moodle: fillMoodle }[format];
    const unique = withUniqueIds(term);
    return fill(asGradebook(unique), toTargetFile(unique, options));
  }
  if (format === 'canvas') throw noCanvasGradebookError();
  if (format === 'moodle') return exportMoodleCsv(asGradebook(term));
  return createExportResult(formatTermCsv(term));
}

/** Matching a table needs distinct ids, but a student may have taken over that of one who left. */
export function withUniqueIds(term: Term): Term {
  const byId = Map.groupBy(term.rows, ({ learner }) => learner.id);
  const rows = term.rows.map((row) => {
    const { id } = row.learner;
    if (byId.get(id)!.length === 1) return row;
    const { week } = row.cells.find((cell) => cell.row?.learner === row.learner)!;
    return { ...row, learner: { ...row.learner, id: `${id} in ${week.folder}` } };
  });
  return { ...term, rows };
}

/** Formats one line per student. Missing grades are left empty. */
function formatTermCsv({ weeks, tables, rows }: Term): string {
  const learnerColumns = [
    'id',
    'name',
    'email',
    'group',
    'status',
    'total',
    'of',
    'so far',
    'dropped',
  ];
  const partColumns = [...weeks, ...tables].flatMap(({ title }) => [
    `${title} percent`,
    `${title} status`,
  ]);
  const lines = rows.map(({ learner, status, total, soFar, cells, marks }) => [
    ...[learner.id, learner.name, learner.email, learner.group],
    ...[status, total ?? '', 100, soFar ?? ''],
    cells.flatMap(({ week, dropped }) => (dropped ? week.title : [])).join('; '),
    ...[...cells, ...marks].flatMap(({ percent, status }) => [
      percent === null ? '' : roundPoints(percent),
      status,
    ]),
    ...cells.map((cell) => getWeekExtension(cell) ?? ''),
  ]);
  const extensionColumns = weeks.map(({ title }) => `${title} ${extensionColumn}`);
  return formatCsv([[...learnerColumns, ...partColumns, ...extensionColumns], ...lines]);
}

function getWeekExtension({ week, row }: Pick<TermCell, 'week' | 'row'>): number | null {
  return row && getExtensionDays(row.learner.extension, week.grades!.rules);
}

/**
 * Formats the term as `course/term/v1`. Missing grades are null, so that no consumer mistakes them
 * for 0.
 */
function formatTermJson({
  rules: { title, drop, absent, zeros = false },
  weeks,
  tables,
  rows,
}: Term): string {
  const data = {
    format: 'course/term/v1',
    ...{ title, of: 100, drop, absent, zeros },
    weeks: weeks.map(({ folder, title, weight, grades }) => {
      return { folder, title, weight, of: grades?.of ?? null };
    }),
    ...(tables.length > 0 && {
      tables: tables.map(({ source, title, column, weight }) => ({
        source,
        title,
        column,
        weight,
      })),
    }),
    learners: rows.map(
      ({ learner: { id, name, email, group }, status, total, soFar, cells, marks }) => ({
        ...{ id, name, email, group, status, total, soFar },
        weeks: cells.map(({ week, row, status, percent, dropped }) => ({
          ...{ folder: week.folder, status, dropped },
          points: percent === null ? null : (row?.total ?? 0),
          percent: percent && roundPoints(percent),
          extensionDays: getWeekExtension({ week, row }),
        })),
        ...(tables.length > 0 && {
          marks: marks.map(({ table: { source }, status, percent }) => ({
            source,
            status,
            percent: percent && roundPoints(percent),
          })),
        }),
      }),
    ),
  };
  return `${JSON.stringify(data, null, 2)}\n`;
}

/**
 * Presents the term as a single 100-point assignment. Students without a grade are left out, so
 * their cells in the school's file stay unchanged.
 */
function asGradebook({ rules: { title }, rows, questions }: Term): Gradebook {
  const finalRows = rows.filter(isFinal);
  // Open questions are printed after the export, along with their answers.
  if (finalRows.length === 0 && questions.length === 0)
    throw new ClassInputError(
      'No one has a term grade yet.',
      "Run the same command without --format to see what's still open.",
    );
  const rules = { ...createDefaultAssignment([]), title, exercises: [], goals: [] };
  return { rules, rows: finalRows.map(asRow), of: 100, questions: [], unsureTimes: {} };
}

function isFinal({ status }: TermRow): boolean {
  return status === 'graded' || status === 'excused';
}

function asRow({ learner, status, total }: TermRow): GradebookRow {
  const rest = { lateMs: 0, percentOff: 0, cells: [], undecided: 0 };
  return { learner, excused: status === 'excused', total: total ?? 0, ...rest };
}

function toTargetFile({ rows }: Term, { into, column, sheet, outOf }: FillOptions): TableFile {
  const names = new Map(rows.map((row) => [row.learner, row.names]));
  const others = rows.filter((row) => !isFinal(row)).map(asRow);
  return { ...into!, column, sheet, outOf, others, getNames: (learner) => names.get(learner)! };
}
