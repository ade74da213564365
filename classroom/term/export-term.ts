import { ClassInputError } from '../assignment/class-input-error.ts';
import type { ExportOptions } from '../export/export.ts';
import type { ExportResult } from '../export/export-result.ts';
import { formatCsv } from '../export/format-csv.ts';
import { fillCanvas } from '../export/lms-table/canvas.ts';
import { fillTable } from '../export/lms-table/fill-table.ts';
import { exportMoodleCsv, fillMoodle } from '../export/lms-table/moodle.ts';
import type { FillOptions, TableFile } from '../export/lms-table/table-file.ts';
import type { Gradebook, GradebookRow } from '../gradebook/gradebook.ts';
import { roundPoints } from '../gradebook/points.ts';
import type { TermFormat } from './formats.ts';
import type { Term, TermRow } from './term.ts';

type Into = Pick<ExportOptions, 'into'> & FillOptions;
type Writer = (term: Term, options: Into) => ExportResult | Promise<ExportResult>;

const writers: Readonly<Record<TermFormat, Writer>> = {
  csv: (term, options) =>
    options.into
      ? fillTable(asGradebook(term), filledFile(term, options))
      : { data: termCsv(term), remarks: [], complete: true },
  json: (term) => ({ data: termJson(term), remarks: [], complete: true }),
  canvas: (term, options) => {
    if (options.into) return fillCanvas(asGradebook(term), filledFile(term, options));
    throw new ClassInputError(
      'Canvas can only import a gradebook that it exported.',
      "Pass your course's gradebook export: --into grades.csv",
    );
  },
  moodle: (term, options) =>
    options.into
      ? fillMoodle(asGradebook(term), filledFile(term, options))
      : exportMoodleCsv(asGradebook(term)),
};

/** The term in a form for elsewhere. Throws ClassInputError for what the form needs and was not given. */
export async function exportTerm(
  term: Term,
  format: TermFormat,
  options: Into = {},
): Promise<ExportResult> {
  return writers[format](term, options);
}

/** A line a learner. What has no grade is empty. */
function termCsv({ weeks, rows }: Term): string {
  const who = ['id', 'name', 'email', 'group', 'status', 'total', 'of', 'so far', 'dropped'];
  const columns = weeks.flatMap(({ title }) => [`${title} percent`, `${title} status`]);
  const lines = rows.map(({ learner, status, total, soFar, cells }) => [
    ...[learner.id, learner.name, learner.email, learner.group],
    ...[status, total ?? '', 100, soFar ?? ''],
    cells.flatMap(({ week, dropped }) => (dropped ? week.title : [])).join('; '),
    ...cells.flatMap(({ percent, status }) => [
      percent === null ? '' : roundPoints(percent),
      status,
    ]),
  ]);
  return formatCsv([[...who, ...columns], ...lines]);
}

/** `course/term/v1`. What has no grade is null, so that no program takes it for a 0. */
function termJson({ rules: { title, drop, absent, zeros = false }, weeks, rows }: Term): string {
  const data = {
    format: 'course/term/v1',
    ...{ title, of: 100, drop, absent, zeros },
    weeks: weeks.map(({ folder, title, weight, grades }) => {
      return { folder, title, weight, of: grades?.of ?? null };
    }),
    learners: rows.map(({ learner: { id, name, email, group }, status, total, soFar, cells }) => ({
      ...{ id, name, email, group, status, total, soFar },
      weeks: cells.map(({ week, row, status, percent, dropped }) => ({
        ...{ folder: week.folder, status, dropped },
        points: percent === null ? null : (row?.total ?? 0),
        percent: percent && roundPoints(percent),
      })),
    })),
  };
  return `${JSON.stringify(data, null, 2)}\n`;
}

/** The term as one assignment of 100 points. Who has no grade is not in it, so their cell in the school's file stays as it is. */
function asGradebook({ rules: { title }, rows }: Term): Gradebook {
  const settled = rows.filter(isSettled);
  if (settled.length === 0)
    throw new ClassInputError(
      'No one has a term grade yet.',
      "Run the same command without --format to see what's still open.",
    );
  const rules = { title, exercises: [], dueMs: null, late: null, feedback: 'class' } as const;
  return { rules, rows: settled.map(asRow), of: 100, questions: [] };
}

function isSettled({ status }: TermRow): boolean {
  return status === 'graded' || status === 'excused';
}

function asRow({ learner, status, total }: TermRow): GradebookRow {
  const rest = { lateMs: 0, percentOff: 0, cells: [], undecided: 0 };
  return { learner, excused: status === 'excused', total: total ?? 0, ...rest };
}

function filledFile({ rows }: Term, { into, column, sheet, outOf }: Into): TableFile {
  const names = new Map(rows.map((row) => [row.learner, row.names]));
  const others = rows.filter((row) => !isSettled(row)).map(asRow);
  return { ...into!, column, sheet, outOf, others, getNames: (learner) => names.get(learner)! };
}
