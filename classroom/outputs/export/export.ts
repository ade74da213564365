import { formatJunitXml, type JunitSection } from '../../../grader/index.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { fillOutOption } from '../../inputs/common/out-option.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import { findLearnerRow } from '../../points/adjustments/find-learner-row.ts';
import { formatShortfall, listShortfalls } from '../../points/adjustments/shortfalls.ts';
import type { Gradebook, GradebookRow } from '../../points/gradebook/gradebook.ts';
import { isQuestionOpen } from '../../points/gradebook/questions.ts';
import { readReportedGoals } from '../../points/gradebook/reported-goals.ts';
import { describeUncertainGrades } from '../../points/gradebook/uncertain-times.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import { createNameLookup } from '../../store/known-names.ts';
import { describeOpenConflicts } from '../../store/open-conflicts.ts';
import { formatFeedbackMarkdown } from '../pages/feedback.ts';
import { words } from '../pages/wording.ts';
import { gatherFeedback } from '../report.ts';
import { createExportResult, type ExportResult } from './export-result.ts';
import { exportFeedbackArchive } from './feedback/export-feedback-archive.ts';
import { archiveFormats, type ExportFormat } from './formats.ts';
import { exportGradebookCsv } from './gradebook-csv.ts';
import { exportGradebookJson } from './gradebook-json.ts';
import { exportGradescope } from './gradescope.ts';
import { listExerciseResults } from './list-exercise-results.ts';
import { fillCanvas, noCanvasGradebookError } from './lms-table/canvas.ts';
import { fillTable } from './lms-table/fill-table.ts';
import { exportMoodleCsv, fillMoodle } from './lms-table/moodle.ts';
import type { FillOptions } from './lms-table/table-file.ts';
import { readLineNotes } from './notes.ts';
import { getExportedPoints, listUngraded } from './outcome.ts';

export interface ExportOptions extends FillOptions {
  /** Exports only this student. */
  readonly learner?: string | undefined;
  /** Counts submitted but ungraded work as 0. */
  readonly zeros?: boolean | undefined;
}

const formatsWithNotes: readonly ExportFormat[] = ['csv', 'json', 'moodle', 'gradescope', 'mail'];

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
  const isPerLearner = ['junit', 'gradescope', 'github', ...archiveFormats].includes(format);
  const chosen =
    isPerLearner && options.learner !== undefined
      ? await findLearnerRow(course, options.learner, grades.rows)
      : undefined;
  const rows = chosen ? [chosen] : grades.rows;
  const exported = await exportGrades(course, grades, rows, format, options);
  const questions = grades.questions.filter((question) => isQuestionOpen(question, rows));
  const usesEmail = format === 'mail' || (format === 'moodle' && !options.into);
  const staleness = await course.checkStaleness({ usesEmail });
  const isNamed = chosen && options.learner !== chosen.learner.id;
  const remarks = [
    ...(isNamed ? [`This export is for ${formatLearnerName(chosen.learner)}.`] : []),
    ...exported.remarks,
    ...questions.map(({ text, remedy }) => `${text} ${remedy}`),
    ...describeUncertainGrades({ ...grades, rows }),
    ...(await listShortfalls(course, { ...grades, rows })).map(formatShortfall),
    ...(await describeOpenConflicts(course.store.data, chosen && [chosen.learner.id])),
    ...staleness.remarks,
  ];
  return {
    ...exported,
    remarks: remarks.map((text) => fillOutOption(text, shortenPath(course.out))),
    complete: exported.complete && questions.length === 0 && !staleness.isStale,
  };
}

/** `rows` are the students to export, which is all of them for a table. */
async function exportGrades(
  course: OpenedClass,
  grades: Gradebook,
  rows: readonly GradebookRow[],
  format: ExportFormat,
  options: ExportOptions,
): Promise<ExportResult> {
  const { zeros } = options;
  const lineNotes = await readLineNotes(course, formatsWithNotes.includes(format) ? rows : []);
  const getNames = createNameLookup(await course.store.data.facts.get('names'));
  const into = options.into && { ...options, ...options.into, getNames, lineNotes };
  switch (format) {
    case 'csv':
      return into ? fillTable(grades, into) : exportGradebookCsv(grades, zeros, lineNotes);
    case 'json': {
      const goals = await readReportedGoals(course.store.data, grades);
      return exportGradebookJson(grades, zeros, lineNotes, goals);
    }
    case 'canvas':
      if (!into) throw noCanvasGradebookError();
      return fillCanvas(grades, into);
    case 'moodle':
      return into ? fillMoodle(grades, into) : exportMoodleCsv(grades, zeros, lineNotes);
    case 'junit':
      return exportJunit(course, rows, zeros);
    case 'gradescope': {
      const row = requireSingleRow(rows, options);
      return exportGradescope(row, await listExerciseResults(course, row), zeros, lineNotes);
    }
    case 'github': {
      // A GitHub Actions job summary is Markdown.
      const feedback = await gatherFeedback(course, grades, requireSingleRow(rows, options));
      return createExportResult(formatFeedbackMarkdown(feedback), listUngraded(rows, zeros));
    }
    default:
      return exportFeedbackArchive(course, grades, { format, chosen: rows, into, lineNotes });
  }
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
  return createExportResult(formatJunitXml(sections), listUngraded(rows, zeros));
}

function requireSingleRow(rows: readonly GradebookRow[], { learner }: ExportOptions): GradebookRow {
  if (learner !== undefined) return rows[0]!;
  throw new ClassInputError('This format covers a single student.', 'Choose one: --learner ID');
}
