import { courseVersion } from '../grader/index.ts';
import { CommentedFiles } from './adjustments/commented-files.ts';
import type { Gradebook } from './gradebook/gradebook.ts';
import { hashBytes } from './intake/hash-tree.ts';
import type { OpenedClass } from './opened-class.ts';
import { assignFileNames } from './pages/file-names.ts';
import type { JobSummary } from './store/parse-rows.ts';

/**
 * What a class's pages are made from at one moment. Where two moments have the same hash for a page, the page is the same. Rows,
 * jobs and facts are hashed whole, so a new field needs nothing here; a new table that a page shows does.
 */
export interface PageSources {
  readonly grades: Gradebook;
  readonly jobs: readonly JobSummary[];
  readonly comments: CommentedFiles;
  /** Learner -> the name of their files. */
  readonly names: ReadonlyMap<string, string>;
  /** Learner -> the hash of what their feedback is made from. */
  readonly feedback: ReadonlyMap<string, string>;
  readonly classPage: string;
  /** One hash for all pages. */
  readonly revision: string;
}

/** Reads no record and no learner's file: a job's summary stands for them. */
export async function readPageSources(course: OpenedClass): Promise<PageSources> {
  const { data } = course.store;
  const jobs = await data.jobs();
  const grades = await course.gradebook();
  const comments = await CommentedFiles.read(course);
  const { rows, rules } = grades;
  const names = assignFileNames(rows.map(({ learner }) => learner.id));
  const shared = hash([courseVersion, rules, rules.exercises.map(({ id }) => course.exercise(id))]);
  const byId = new Map(jobs.map((job) => [job.id, job]));
  const feedback = new Map(
    rows.map((row) => {
      const { id } = row.learner;
      const parts = row.cells.map((cell) => [byId.get(cell.job ?? ''), comments.list(id, cell)]);
      return [id, hash([shared, names.get(id), row, parts])];
    }),
  );
  // Of the comments, the class's page shows only those that are lost.
  const moved = rows.flatMap(({ learner, cells }) =>
    cells.flatMap((cell) => comments.listMoved(learner.id, cell)),
  );
  // This one lasts for one run of `class grade`, and no page shows it.
  const facts = await data.listMetadataExcept('grades before');
  const classPage = hash([shared, grades, jobs, facts, moved]);
  const revision = hash([classPage, [...feedback]]);
  return { grades, jobs, comments, names, feedback, classPage, revision };
}

function hash(value: unknown): string {
  const text = JSON.stringify(value, (_, part) =>
    part instanceof Map || part instanceof Set ? [...part] : part,
  );
  return hashBytes(text);
}
