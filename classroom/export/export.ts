import { formatJunitXml, type JunitSection } from '../../grader/index.ts';
import { findLearnerRow } from '../adjustments/find-learner-row.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { Gradebook, GradebookRow } from '../gradebook/gradebook.ts';
import { isOpen } from '../gradebook/questions.ts';
import type { OpenedClass } from '../opened-class.ts';
import { formatFeedbackMarkdown } from '../pages/feedback.ts';
import { tellUnsureGrades } from '../pages/tell-times.ts';
import { words } from '../pages/wording.ts';
import { gatherFeedback } from '../report.ts';
import { type Exported, exportedWithout } from './exported.ts';
import { sendBack } from './feedback/send-back.ts';
import { archiveFormats, type ExportFormat } from './formats.ts';
import { gradebookCsv } from './gradebook-csv.ts';
import { gradebookJson } from './gradebook-json.ts';
import { gradescopeExport } from './gradescope.ts';
import { listCounted } from './list-counted.ts';
import { fillCanvas } from './lms-table/canvas.ts';
import { fillTable } from './lms-table/fill-table.ts';
import type { FilledFile, FillOptions } from './lms-table/filled-file.ts';
import { readKnownNames } from './lms-table/known-names.ts';
import { fillMoodle, moodleImport } from './lms-table/moodle.ts';
import { readLineNotes } from './notes.ts';
import { outcomeOf, pointsOf } from './outcome.ts';

/** What an export needs besides its format. */
export interface ExportOptions extends FillOptions {
  /** The table to fill in, and its path for messages. */
  readonly into?: { readonly bytes: Uint8Array; readonly path: string } | undefined;
  /** One learner alone. */
  readonly learner?: string | undefined;
  /** Count as 0 what was handed in and not graded. */
  readonly zeros?: boolean | undefined;
}

/** The class in some format. Throws ClassInputError for what a format needs and was not given. */
export async function exportClass(
  course: OpenedClass,
  format: ExportFormat,
  options: ExportOptions,
): Promise<Exported> {
  const grades = await course.gradebook();
  const exported = await exportGrades(course, grades, format, options);
  const isForOne = ['junit', 'gradescope', 'github', ...archiveFormats].includes(format);
  const rows = isForOne ? await chooseRows(course, grades, options) : grades.rows;
  const questions = grades.questions.filter((question) => isOpen(question, rows));
  const remarks = [
    ...exported.remarks,
    ...questions.map(({ text, remedy }) => `${text} ${remedy}`),
    ...tellUnsureGrades({ ...grades, rows }),
  ];
  return { ...exported, remarks, complete: exported.complete && questions.length === 0 };
}

async function exportGrades(
  course: OpenedClass,
  grades: Gradebook,
  format: ExportFormat,
  options: ExportOptions,
): Promise<Exported> {
  const { zeros } = options;
  const lineNotes = (rows = grades.rows) => readLineNotes(course, rows);
  switch (format) {
    case 'csv':
      if (options.into)
        return fillTable(grades, await filledFile(course, options), await lineNotes());
      return gradebookCsv(grades, zeros, await lineNotes());
    case 'json':
      return gradebookJson(grades, zeros, await lineNotes());
    case 'canvas':
      if (options.into) return fillCanvas(grades, await filledFile(course, options));
      throw new ClassInputError(
        'Canvas can only import a gradebook that it exported.',
        "Pass your course's gradebook export: --into grades.csv",
      );
    case 'moodle':
      if (options.into)
        return fillMoodle(grades, await filledFile(course, options), await lineNotes());
      return moodleImport(grades, zeros, await lineNotes());
    case 'junit':
      return junitExport(course, await chooseRows(course, grades, options), zeros);
    case 'gradescope': {
      const row = await oneRow(course, grades, options);
      return gradescopeExport(row, await listCounted(course, row), zeros, await lineNotes([row]));
    }
    case 'github':
      return githubExport(course, grades, await oneRow(course, grades, options), zeros);
    default: {
      const into = options.into && (await filledFile(course, options));
      return sendBack(course, grades, {
        format,
        into,
        chosen: await chooseRows(course, grades, options),
      });
    }
  }
}

async function filledFile(
  course: OpenedClass,
  { into, ...options }: ExportOptions,
): Promise<FilledFile> {
  const namesOf = readKnownNames(await course.store.book.fact('names'));
  return { ...options, ...into!, namesOf };
}

async function junitExport(
  course: OpenedClass,
  rows: readonly GradebookRow[],
  zeros?: boolean,
): Promise<Exported> {
  const sections: JunitSection[] = [];
  for (const row of rows) {
    const counted = await listCounted(course, row);
    sections.push({
      name: row.learner.id,
      graded: row.excused ? [] : counted.flatMap(({ graded }) => graded ?? []),
      ungraded: counted
        .filter(({ graded }) => row.excused || graded === null)
        .map(({ cell, notes }) => ({
          exercise: cell.exercise,
          points: pointsOf(row, cell, zeros),
          maxPoints: cell.of,
          isExcused: row.excused,
          message: row.excused ? words.excused : notes.join(' '),
        })),
    });
  }
  const ungraded = rows.filter((row) => outcomeOf(row, zeros) === 'ungraded');
  return exportedWithout(formatJunitXml(sections), ungraded);
}

/** What the learner reads, as Markdown for a workflow's summary. */
async function githubExport(
  course: OpenedClass,
  grades: Gradebook,
  row: GradebookRow,
  zeros?: boolean,
): Promise<Exported> {
  const ungraded = outcomeOf(row, zeros) === 'ungraded' ? [row] : [];
  return exportedWithout(
    formatFeedbackMarkdown(await gatherFeedback(course, grades, row)),
    ungraded,
  );
}

async function chooseRows(
  course: OpenedClass,
  { rows }: Gradebook,
  { learner }: ExportOptions,
): Promise<readonly GradebookRow[]> {
  return learner === undefined ? rows : [await findLearnerRow(course, learner, rows)];
}

async function oneRow(
  course: OpenedClass,
  grades: Gradebook,
  options: ExportOptions,
): Promise<GradebookRow> {
  if (options.learner !== undefined) return (await chooseRows(course, grades, options))[0]!;
  throw new ClassInputError('This format covers a single student.', 'Choose one: --learner ID');
}
