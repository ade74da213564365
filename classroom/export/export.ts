import { formatJunitXml, type JunitSection } from '../../grader/index.ts';
import { findLearnerRow } from '../adjustments/find-learner-row.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { Gradebook, GradebookRow } from '../gradebook/gradebook.ts';
import { isQuestionOpen } from '../gradebook/questions.ts';
import { readReportedGoals } from '../gradebook/reported-goals.ts';
import { formatShortfall, listShortfalls } from '../gradebook/shortfalls.ts';
import type { OpenedClass } from '../opened-class.ts';
import { formatFeedbackMarkdown } from '../pages/feedback.ts';
import { describeUncertainGrades } from '../pages/uncertain-times.ts';
import { words } from '../pages/wording.ts';
import { createNameLookup } from '../people/known-names.ts';
import { formatLearnerName } from '../people/learner-name.ts';
import { gatherFeedback } from '../report.ts';
import { createExportResult, type ExportResult } from './export-result.ts';
import { exportFeedbackArchive } from './feedback/export-feedback-archive.ts';
import { archiveFormats, type ExportFormat } from './formats.ts';
import { exportGradebookCsv } from './gradebook-csv.ts';
import { exportGradebookJson } from './gradebook-json.ts';
import { exportGradescope } from './gradescope.ts';
import { listExerciseResults } from './list-exercise-results.ts';
import { fillCanvas } from './lms-table/canvas.ts';
import { fillTable } from './lms-table/fill-table.ts';
import { exportMoodleCsv, fillMoodle } from './lms-table/moodle.ts';
import type { FillOptions, TableFile } from './lms-table/table-file.ts';
import { readLineNotes } from './notes.ts';
import { getExportedPoints, getOutcome } from './outcome.ts';

export interface ExportOptions extends FillOptions {
  /** The table to fill in. `path` is only used in messages. */
  readonly into?: { readonly bytes: Uint8Array; readonly path: string } | undefined;
  /** Exports only this student. */
  readonly learner?: string | undefined;
  /** Counts submitted but ungraded work as 0. */
  readonly zeros?: boolean | undefined;
}

/**
 * Exports a class's grades or feedback in the given format. With `into`, table formats fill in the
 * teacher's own file instead of creating one. The result's remarks include any unanswered questions
 * that affect the exported students, and any inputs that changed since grading. In both cases it
 * isn't `complete`. Throws ClassInputError if the format needs an option that is missing.
 */
export async function exportClass(
  course: OpenedClass,
  format: ExportFormat,
  options: ExportOptions,
): Promise<ExportResult> {
  const grades = await course.gradebook();
  const exported = await exportGrades(course, grades, format, options);
  const isPerLearner = ['junit', 'gradescope', 'github', ...archiveFormats].includes(format);
  const rows = isPerLearner ? await selectRows(course, grades, options) : grades.rows;
  const questions = grades.questions.filter((question) => isQuestionOpen(question, rows));
  const usesEmail = format === 'mail' || (format === 'moodle' && !options.into);
  const staleness = await course.checkStaleness({ usesEmail });
  const isNamed =
    isPerLearner && options.learner !== undefined && options.learner !== rows[0]!.learner.id;
  const remarks = [
    ...(isNamed ? [`This export is for ${formatLearnerName(rows[0]!.learner)}.`] : []),
    ...exported.remarks,
    ...questions.map(({ text, remedy }) => `${text} ${remedy}`),
    ...describeUncertainGrades({ ...grades, rows }),
    ...(await listShortfalls(course, { ...grades, rows })).map(formatShortfall),
    ...staleness.remarks,
  ];
  return {
    ...exported,
    remarks,
    complete: exported.complete && questions.length === 0 && !staleness.isStale,
  };
}

async function exportGrades(
  course: OpenedClass,
  grades: Gradebook,
  format: ExportFormat,
  options: ExportOptions,
): Promise<ExportResult> {
  const { zeros } = options;
  const getLineNotes = (rows = grades.rows) => readLineNotes(course, rows);
  switch (format) {
    case 'csv':
      if (options.into)
        return fillTable(grades, await toTableFile(course, options), await getLineNotes());
      return exportGradebookCsv(grades, zeros, await getLineNotes());
    case 'json': {
      const goals = await readReportedGoals(course.store.data, grades);
      return exportGradebookJson(grades, zeros, await getLineNotes(), goals);
    }
    case 'canvas':
      if (options.into) return fillCanvas(grades, await toTableFile(course, options));
      throw new ClassInputError(
        'Canvas can only import a gradebook that it exported.',
        "Pass your course's gradebook export: --into grades.csv",
      );
    case 'moodle':
      if (options.into)
        return fillMoodle(grades, await toTableFile(course, options), await getLineNotes());
      return exportMoodleCsv(grades, zeros, await getLineNotes());
    case 'junit':
      return exportJunit(course, await selectRows(course, grades, options), zeros);
    case 'gradescope': {
      const row = await requireSingleRow(course, grades, options);
      return exportGradescope(
        row,
        await listExerciseResults(course, row),
        zeros,
        await getLineNotes([row]),
      );
    }
    case 'github':
      return exportGithub(course, grades, await requireSingleRow(course, grades, options), zeros);
    default: {
      const into = options.into && (await toTableFile(course, options));
      return exportFeedbackArchive(course, grades, {
        format,
        into,
        chosen: await selectRows(course, grades, options),
      });
    }
  }
}

async function toTableFile(
  course: OpenedClass,
  { into, ...options }: ExportOptions,
): Promise<TableFile> {
  const getNames = createNameLookup(await course.store.data.facts.get('names'));
  return { ...options, ...into!, getNames };
}

async function exportJunit(
  course: OpenedClass,
  rows: readonly GradebookRow[],
  zeros?: boolean,
): Promise<ExportResult> {
  const sections: JunitSection[] = [];
  for (const row of rows) {
    const counted = await listExerciseResults(course, row);
    sections.push({
      name: row.learner.id,
      graded: row.excused ? [] : counted.flatMap(({ graded }) => graded ?? []),
      ungraded: counted
        .filter(({ graded }) => row.excused || graded === null)
        .map(({ cell, notes }) => ({
          exercise: cell.exercise,
          points: getExportedPoints(row, cell, zeros),
          maxPoints: cell.of,
          isExcused: row.excused,
          message: row.excused ? words.excused : notes.join(' '),
        })),
    });
  }
  const ungraded = rows.filter((row) => getOutcome(row, zeros) === 'ungraded');
  return createExportResult(formatJunitXml(sections), ungraded);
}

/** Exports a student's feedback as Markdown for a GitHub Actions job summary. */
async function exportGithub(
  course: OpenedClass,
  grades: Gradebook,
  row: GradebookRow,
  zeros?: boolean,
): Promise<ExportResult> {
  const ungraded = getOutcome(row, zeros) === 'ungraded' ? [row] : [];
  return createExportResult(
    formatFeedbackMarkdown(await gatherFeedback(course, grades, row)),
    ungraded,
  );
}

async function selectRows(
  course: OpenedClass,
  { rows }: Gradebook,
  { learner }: ExportOptions,
): Promise<readonly GradebookRow[]> {
  return learner === undefined ? rows : [await findLearnerRow(course, learner, rows)];
}

async function requireSingleRow(
  course: OpenedClass,
  grades: Gradebook,
  options: ExportOptions,
): Promise<GradebookRow> {
  if (options.learner !== undefined) return (await selectRows(course, grades, options))[0]!;
  throw new ClassInputError('This format covers a single student.', 'Choose one: --learner ID');
}
