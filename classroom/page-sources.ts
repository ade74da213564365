import { courseVersion } from '../grader/index.ts';
import { CommentedFiles } from './adjustments/commented-files.ts';
import type { Gradebook } from './gradebook/gradebook.ts';
import { hashBytes } from './intake/hash-tree.ts';
import type { OpenedClass } from './opened-class.ts';
import { assignFileNames } from './pages/file-names.ts';
import type { JobSummary } from './store/parse-rows.ts';

/**
 * A snapshot of the data that a class's pages are rendered from. If a page's hash is unchanged, so
 * is the page. Rows, jobs and metadata are hashed in full, so a new field needs no change here, but
 * a new table that a page shows does.
 */
export interface PageSources {
  readonly grades: Gradebook;
  readonly jobs: readonly JobSummary[];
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
 * Takes a snapshot. It reads no records or learner files, since the job summaries represent them.
 */
export async function readPageSources(course: OpenedClass): Promise<PageSources> {
  const { data } = course.store;
  const jobs = await data.jobs();
  const grades = await course.gradebook();
  const comments = await CommentedFiles.read(course);
  const { rows, rules } = grades;
  const names = assignFileNames(rows.map(({ learner }) => learner.id));
  const shared = hash([courseVersion, rules, rules.exercises.map(({ id }) => course.exercise(id))]);
  const byId = new Map(jobs.map((job) => [job.id, job]));
  const feedbackHashes = new Map(
    rows.map((row) => {
      const { id } = row.learner;
      const parts = row.cells.map((cell) => [byId.get(cell.job ?? ''), comments.list(id, cell)]);
      return [id, hash([shared, names.get(id), row, parts])];
    }),
  );
  // The class page only shows comments that have lost their line.
  const moved = rows.flatMap(({ learner, cells }) =>
    cells.flatMap((cell) => comments.listMoved(learner.id, cell)),
  );
  // This key only lasts for one run of `class grade`, and no page shows it.
  const metadata = await data.listMetadataExcept('grades before');
  const classPageHash = hash([shared, grades, jobs, metadata, moved]);
  const revision = hash([classPageHash, [...feedbackHashes]]);
  return { grades, jobs, comments, names, feedbackHashes, classPageHash, revision };
}

function hash(value: unknown): string {
  const text = JSON.stringify(value, (_, part) =>
    part instanceof Map || part instanceof Set ? [...part] : part,
  );
  return hashBytes(text);
}
