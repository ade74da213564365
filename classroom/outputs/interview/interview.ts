import { basename, join } from 'node:path';
import { AuthorError, type Exercise } from '../../../exercises/index.ts';
import { hashText } from '../../../grader/hosting.ts';
import { type InterviewQuestions, readInterviewQuestions } from '../../../grader/index.ts';
import { formatList, pluralize } from '../../../text/words.ts';
import { parseAnswerKeysDir } from '../../inputs/assignment/assignment.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';
import { formatOutOption } from '../../inputs/common/out-option.ts';
import { decodeFile } from '../../inputs/tables/encoding.ts';
import { findLearnerRow, resolveExercise } from '../../points/adjustments/find-learner-row.ts';
import type { GradebookCell } from '../../points/gradebook/cell.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import { readSavedAssignment } from '../../results/setup/file-encoding.ts';
import { readWeekInputs } from '../../results/setup/graded-inputs.ts';
import { assignFileNames } from '../pages/file-names.ts';
import { renderInterviewPage, type Sheet } from './interview-page.ts';

/** What became of one student's sheet. It reveals no answers. */
export interface SheetSummary {
  /** Null if the student has no code to talk about. */
  readonly sheet: { readonly exercise: string; readonly path: string } | null;
  /** Why there is no sheet, or why it lacks some questions. */
  readonly notes: readonly string[];
}

/** As many as a week of the plan has. A class without an assignment has the whole course. */
const maxNamedExercises = 4;

/** Prepares interviews about the code in a graded class. It only reads the class's store. */
export class Interviews {
  private constructor(
    private readonly course: OpenedClass,
    private readonly rows: readonly GradebookRow[],
    private readonly questions: ReadonlyMap<string, InterviewQuestions>,
    private readonly answerKeysDir: string | undefined,
    private readonly seed: number,
    private readonly chosenExercise: string | null,
  ) {}

  /** Throws ClassInputError if `exerciseName` is unclear, or an exercise's questions are invalid. */
  static async open(course: OpenedClass, seed: number, exerciseName?: string): Promise<Interviews> {
    const chosen = exerciseName === undefined ? null : resolveExercise(course, exerciseName);
    const { rows } = await course.gradebook();
    const answerKeysDir = await findAnswerKeysDir(course);
    const questions = new Map<string, InterviewQuestions>();
    for (const { id } of course.rules().exercises) {
      const written = await readQuestions(course.exercise(id), answerKeysDir);
      if (written) questions.set(id, written);
    }
    return new Interviews(course, rows, questions, answerKeysDir, seed, chosen);
  }

  /** Throws ClassInputError unless exactly one student matches. */
  find(student: string): Promise<GradebookRow> {
    return findLearnerRow(this.course, student, this.rows);
  }

  /**
   * Picks students at random from those who handed in code and aren't excused. Throws
   * ClassInputError if there are too few.
   */
  sample(size: number): GradebookRow[] {
    const eligible = this.rows.filter((row) => !row.excused && this.chooseCell(row));
    if (size > eligible.length)
      throw new ClassInputError(
        `Can't sample ${pluralize(size, 'student')}: only ${eligible.length} of ${this.rows.length} handed in ${this.chosenExercise ?? 'code'} and can be interviewed.`,
        eligible.length > 0
          ? `Use --sample ${eligible.length} or less.`
          : "Check the class report, or name a student to see what's missing.",
      );
    return this.shuffle(eligible, ({ learner }) => learner.id).slice(0, size);
  }

  /** Writes a sheet about one of a student's exercises. Throws ClassInputError. */
  async writeSheet(row: GradebookRow): Promise<SheetSummary> {
    const { course, seed } = this;
    const { learner } = row;
    const cell = this.chooseCell(row);
    if (!cell) return { sheet: null, notes: describeSkipped(this.listCells(row)) };
    const { exercise } = cell;
    const page = renderInterviewPage({
      title: course.rules().title,
      learner,
      seed,
      exercise,
      hasPassed: cell.status === 'passed',
      questions: this.questions.get(exercise) ?? null,
      files: await this.readFiles(cell),
    });
    const name = assignFileNames(this.rows.map((each) => each.learner.id)).get(learner.id);
    const suffix = this.chosenExercise ? `-${basename(exercise)}` : '';
    const path = course.write(`interviews/${name}-${seed}${suffix}.html`, page);
    return { sheet: { exercise, path }, notes: this.describeMissingQuestions(exercise) };
  }

  private listCells({ cells }: GradebookRow): GradebookCell[] {
    return cells.filter(({ exercise }) => !this.chosenExercise || exercise === this.chosenExercise);
  }

  /** Ignores the grades, since a student who struggled has as much to explain as one who passed. */
  private chooseCell(row: GradebookRow): GradebookCell | undefined {
    const cells = this.listCells(row).filter(hasOwnCode);
    const own = this.shuffle(cells, (cell) => `${row.learner.id} ${cell.exercise}`);
    return own.find(({ exercise }) => this.questions.has(exercise)) ?? own[0];
  }

  /** An item's place depends only on the seed and its key, so adding another doesn't reshuffle. */
  private shuffle<T>(items: readonly T[], getKey: (item: T) => string): T[] {
    return items
      .map((item) => ({ item, lot: hashText(`${this.seed} ${getKey(item)}`) }))
      .sort((a, b) => (a.lot < b.lot ? -1 : 1))
      .map(({ item }) => item);
  }

  private async readFiles({ job }: GradebookCell): Promise<Sheet['files']> {
    const { course } = this;
    const { root, file } = await course.locateSubmittedFile(job!);
    if (!fileExists(join(root, file)))
      throw new ClassInputError(
        `The class's copy of a submitted file is missing: ${join(root, file)}`,
        `Copy the whole folder, or grade it again: npx course class grade ${formatOutOption(course.out)}`,
      );
    return course.readSolution(job!);
  }

  private describeMissingQuestions(exercise: string): string[] {
    const notes: string[] = [];
    if (this.answerKeysDir && !fileExists(this.answerKeysDir))
      notes.push(`${this.answerKeysDir} is missing, so any questions in it weren't used.`);
    if (!this.questions.has(exercise))
      notes.push(`${exercise} has no written questions, so the sheet only has the general ones.`);
    return notes;
  }
}

/** Reads the saved assignment, which is what the class was graded with. */
async function findAnswerKeysDir({ store, out }: OpenedClass): Promise<string | undefined> {
  const week = await readWeekInputs(store.data, out);
  const file = week && readSavedAssignment(week);
  return file ? parseAnswerKeysDir(decodeFile(file), file.path) : undefined;
}

/** Prefers the teacher's own questions. The course's still apply if only the suite is custom. */
async function readQuestions(
  { id, answerKey }: Exercise,
  answerKeysDir: string | undefined,
): Promise<InterviewQuestions | null> {
  try {
    const custom = answerKeysDir && (await readInterviewQuestions(join(answerKeysDir, id)));
    return custom || (await readInterviewQuestions(answerKey));
  } catch (error) {
    if (!(error instanceof AuthorError)) throw error;
    throw new ClassInputError(error.message, 'No sheets were written.');
  }
}

function hasOwnCode(cell: GradebookCell): boolean {
  return findSkipReason(cell) === null;
}

/** Returns why a student can't be asked about an exercise, or null if they can. */
function findSkipReason({ status, job, isStub, held, open }: GradebookCell): string | null {
  if (held || open) return 'the grade is waiting for your answer; see the class report';
  if (status === 'not-submitted') return 'nothing was submitted';
  if (job === null) return "the file couldn't be read; see the class report";
  return isStub ? 'the file is the unchanged stub' : null;
}

function describeSkipped(cells: readonly GradebookCell[]): string[] {
  return [...Map.groupBy(cells, findSkipReason)].map(
    ([reason, group]) => `Skipped ${nameExercises(group)}: ${reason}.`,
  );
}

function nameExercises(cells: readonly GradebookCell[]): string {
  if (cells.length > maxNamedExercises) return pluralize(cells.length, 'exercise');
  return formatList(cells.map(({ exercise }) => exercise));
}
