import { courseVersion } from '../../grader/index.ts';
import { CommentedFiles } from '../points/adjustments/commented-files.ts';
import type { Gradebook } from '../points/gradebook/gradebook.ts';
import type { OpenedClass } from '../points/opened-class.ts';
import { hashBytes } from '../uploads/unpacking/hash-tree.ts';
import { assignFileNames } from './pages/file-names.ts';

/**
 * A snapshot of the data behind a class's generated pages: one feedback page per learner, and the
 * teacher's class page. `ClassPages` compares the hashes of two snapshots to skip pages that
 * haven't changed, so each hash must cover everything that its page shows. Objects are hashed
 * whole, so new fields are covered automatically, but if a page starts to show another database
 * table or fact, add it in `readPageSources`.
 */
export interface PageSources {
  readonly grades: Gradebook;
  readonly comments: CommentedFiles;
  /** The base name of each learner's feedback files, by learner id. */
  readonly names: ReadonlyMap<string, string>;
  /** The hash of each learner's feedback sources, by learner id. */
  readonly feedbackHashes: ReadonlyMap<string, string>;
  readonly classPageHash: string;
  /** A hash that covers all pages. */
  readonly revision: string;
}

/**
 * Reads the class's data and hashes it per page. The gradebook has a row per learner and a cell per
 * exercise, and a cell names the job that graded the learner's file. Submitted files and full test
 * results aren't read: a job's id changes with the files, and its summary stands in for the result.
 */
export async function readPageSources(openedClass: OpenedClass): Promise<PageSources> {
  const { data } = openedClass.store;
  const jobs = await data.jobs();
  const grades = await openedClass.gradebook();
  const comments = await CommentedFiles.read(openedClass);
  const { rows, rules } = grades;
  const names = assignFileNames(rows.map(({ learner }) => learner.id));
  const assignmentHash = hash([
    courseVersion,
    rules,
    rules.exercises.map(({ id }) => openedClass.exercise(id)),
  ]);
  const jobsById = new Map(jobs.map((job) => [job.id, job]));
  const feedbackHashes = new Map(
    rows.map((row) => {
      const { id } = row.learner;
      const jobsAndComments = row.cells.map((cell) => [
        jobsById.get(cell.job ?? ''),
        comments.list(id, cell),
      ]);
      return [id, hash([assignmentHash, names.get(id), row, jobsAndComments])];
    }),
  );
  // The class page lists the teacher's line comments whose line no longer exists. That can only
  // happen to a comment made on another version of the file, so only those are hashed.
  const movedComments = rows.flatMap(({ learner, cells }) =>
    cells.flatMap((cell) => comments.listMoved(learner.id, cell)),
  );
  const facts = [];
  for (const name of ['uploads', 'not matched', 'notes'] as const)
    facts.push(await data.facts.get(name));
  // Moving the class only outdates a page whose commands name the folder.
  if (grades.questions.length + openedClass.listTimeWarnings(grades).length > 0)
    facts.push(openedClass.out);
  const classPageHash = hash([assignmentHash, grades, jobs, facts, movedComments]);
  const revision = hash([classPageHash, [...feedbackHashes]]);
  return { grades, comments, names, feedbackHashes, classPageHash, revision };
}

function hash(value: unknown): string {
  const text = JSON.stringify(value, (_, nested) =>
    nested instanceof Map || nested instanceof Set ? [...nested] : nested,
  );
  return hashBytes(text);
}
