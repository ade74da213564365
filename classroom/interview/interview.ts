import type { Exercise } from '../../exercises/index.ts';
import { hashText } from '../../grader/hosting.ts';
import { findQuestions, type PassingFile, type SearchOptions } from '../../grader/index.ts';
import { groupBy } from '../../platform/index.ts';
import { formatList, pluralize } from '../../text/words.ts';
import { findLearnerRow } from '../adjustments/find-learner-row.ts';
import { type AssignedExercise, parseAssignment } from '../assignment/assignment.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { CellStatus, GradebookCell } from '../gradebook/cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import { assignFileNames } from '../pages/file-names.ts';
import { readGradedInputs } from '../setup/graded-inputs.ts';
import { decodeFile } from '../tables/encoding.ts';
import { renderInterviewPage } from './interview-page.ts';

/** A summary of one student's sheet. It reveals no answers. */
export interface SheetSummary {
  readonly questionCount: number;
  /** The sheet's path, or null if there is nothing to ask. */
  readonly path: string | null;
  /** Why exercises weren't used, or why there are few questions. */
  readonly notes: readonly string[];
}

/** As many as a week of the plan has. A class without an assignment has the whole course. */
const maxNamedExercises = 4;

const skipReasons: Record<Exclude<CellStatus, 'passed'>, string> = {
  'not-submitted': 'nothing was submitted',
  waiting: "the file hasn't been graded yet; run class grade first",
  failed: "the file doesn't pass all its tests",
  'timed-out': 'the file timed out, so it may loop forever',
  error: "the file couldn't be graded; see the class report",
  'not-gradable': "the file couldn't be graded; see the class report",
};

/** Prepares interviews about the code in a graded class. It only reads the class's store. */
export class Interviews {
  private constructor(
    private readonly course: OpenedClass,
    private readonly rows: readonly GradebookRow[],
    private readonly assigned: readonly AssignedExercise[],
    private readonly seed: number,
  ) {}

  /** Throws ClassInputError if the class's custom suites are missing. */
  static async open(
    course: OpenedClass,
    catalog: readonly Exercise[],
    seed: number,
  ): Promise<Interviews> {
    // The saved copy is what the class was graded with, whatever the file holds now.
    const saved = (await readGradedInputs(course.store.data, course.out))?.setup.assignment;
    const text = saved && decodeFile(Buffer.from(saved.base64, 'base64'), saved.path);
    const graded = course.rules();
    const assigned = text ? parseAssignment(text, saved.path, catalog, { graded }).exercises : [];
    return new Interviews(course, (await course.gradebook()).rows, assigned, seed);
  }

  /** Throws ClassInputError unless exactly one student matches. */
  find(student: string): Promise<GradebookRow> {
    return findLearnerRow(this.course, student, this.rows);
  }

  /**
   * Picks students at random from those who passed an exercise and aren't excused. Throws
   * ClassInputError if there are too few.
   */
  sample(size: number): GradebookRow[] {
    const eligible = this.rows.filter(
      ({ excused, cells }) => !excused && cells.some((cell) => !findSkipReason(cell)),
    );
    if (size > eligible.length)
      throw new ClassInputError(
        `Can't sample ${pluralize(size, 'student')}: only ${eligible.length} of ${this.rows.length} passed an exercise and can be interviewed.`,
        eligible.length > 0
          ? `Use --sample ${eligible.length} or less.`
          : "Check the class report, or name a student to see what's missing.",
      );
    return eligible
      .map((row) => ({ row, lot: hashText(`${this.seed} ${row.learner.id}`) }))
      .sort((a, b) => (a.lot < b.lot ? -1 : 1))
      .slice(0, size)
      .map(({ row }) => row);
  }

  /** Searches a student's passing files for questions, and writes a sheet if there are any. */
  async writeSheet(
    { learner, cells }: GradebookRow,
    options: Omit<SearchOptions, 'seed'>,
  ): Promise<SheetSummary> {
    const { course, seed } = this;
    const notes: string[] = [];
    const jobs = new Map<PassingFile, string>();
    for (const [reason, group] of groupBy(cells, findSkipReason)) {
      if (reason) notes.push(`Skipped ${nameExercises(group)}: ${reason}.`);
      else for (const cell of group) jobs.set(await this.readFile(cell), cell.job!);
    }
    const { questions, originals, unsupported } = await findQuestions([...jobs.keys()], {
      ...options,
      seed: `${seed} ${learner.id}`,
    });
    for (const [{ exercise }, message] of unsupported)
      notes.push(`Skipped ${exercise.id}: interviews don't support the file's syntax: ${message}.`);
    for (const [source, record] of originals) {
      const { id } = source.exercise;
      if (record?.status !== 'passed')
        notes.push(
          `Skipped ${id}: the unchanged file no longer passes (${record?.problem?.message ?? record?.status ?? 'timed-out'}). Run class grade again.`,
        );
      else if (record.suite.hash !== (await course.store.data.getSuiteHash(jobs.get(source)!)))
        notes.push(`The tests for ${id} have changed since grading. The answers use the new ones.`);
    }
    if (questions.length === 0) {
      if (jobs.size > 0)
        notes.push(
          'Nothing in the passing code made a good question. Try another seed, or pick a line yourself in class mark.',
        );
      return { questionCount: 0, path: null, notes };
    }
    const name = assignFileNames(this.rows.map((row) => row.learner.id)).get(learner.id);
    const page = renderInterviewPage({ title: course.rules().title, learner, seed, questions });
    const path = course.write(`interviews/${name}-${seed}.html`, page);
    return { questionCount: questions.length, path, notes };
  }

  private async readFile({ exercise: id, job }: GradebookCell): Promise<PassingFile> {
    const { course } = this;
    const { exercise = course.exercise(id) } =
      this.assigned.find((each) => each.exercise.id === id) ?? {};
    const location = await course.locateSubmittedFile(job!);
    return { exercise, ...location, text: await course.readSubmittedFile(job!) };
  }
}

/** Returns why a student can't be asked about an exercise, or null if they can. */
function findSkipReason({ status, isStub, held, open }: GradebookCell): string | null {
  if (held || open) return "it isn't settled which work counts; see the class report";
  if (isStub) return 'the file is the unchanged stub';
  return status === 'passed' ? null : skipReasons[status];
}

function nameExercises(cells: readonly GradebookCell[]): string {
  if (cells.length > maxNamedExercises) return pluralize(cells.length, 'exercise');
  return formatList(cells.map(({ exercise }) => exercise));
}
