import type { LineComment } from '../../store/adjustments.ts';
import type { GradebookCell } from '../gradebook/cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import { type PlacedComment, type PlacedComments, placeComments } from './place-comments.ts';

/**
 * A comment whose line no longer exists. It's reported to the teacher but hidden from the learner.
 */
export interface LostComment {
  readonly learner: string;
  readonly exercise: string;
  readonly text: string;
}

/** A class's line comments, mapped onto the files that currently count. */
export class CommentedFiles {
  private constructor(
    private readonly course: OpenedClass,
    private readonly comments: ReadonlyMap<string, readonly LineComment[]>,
  ) {}

  static async read(course: OpenedClass): Promise<CommentedFiles> {
    const all = await course.store.data.listCurrentChanges('comments');
    // A student's own comment beats their team's on the same line.
    const isBeaten = (one: LineComment, others: readonly LineComment[]): boolean =>
      Boolean(one.uploadId) &&
      others.some(
        ({ uploadId, job, line, text }) =>
          !uploadId && text && job === one.job && line === one.line,
      );
    const comments = Map.groupBy(all, ({ learner, exercise }) => `${learner}\n${exercise}`);
    for (const [key, rows] of comments)
      comments.set(
        key,
        rows.filter((one) => !isBeaten(one, rows)),
      );
    return new CommentedFiles(course, comments);
  }

  /** Returns the comments on any version of a learner's exercise, oldest first. */
  list(learner: string, { exercise }: GradebookCell): readonly LineComment[] {
    return this.comments.get(`${learner}\n${exercise}`) ?? [];
  }

  /** Returns the comments on a learner's exercise whose line still exists. */
  async place(learner: string, cell: GradebookCell): Promise<readonly PlacedComment[]> {
    return (await this.placeAll(this.list(learner, cell), cell)).placed;
  }

  /** Returns the comments whose line no longer exists. */
  async listLost(rows: readonly GradebookRow[]): Promise<LostComment[]> {
    const lostComments: LostComment[] = [];
    for (const { learner, cells } of rows) {
      for (const cell of cells) {
        const { lost } = await this.placeAll(this.listMoved(learner.id, cell), cell);
        lostComments.push(
          ...lost.map((text) => ({ learner: learner.id, exercise: cell.exercise, text })),
        );
      }
    }
    return lostComments;
  }

  /**
   * Returns the comments that were made on a different file than the one that counts. Only these
   * can be lost.
   */
  listMoved(learner: string, cell: GradebookCell): readonly LineComment[] {
    return this.list(learner, cell).filter(({ job }) => job !== cell.job);
  }

  private async placeAll(
    comments: readonly LineComment[],
    { job }: GradebookCell,
  ): Promise<PlacedComments> {
    if (comments.length === 0) return { placed: [], lost: [] };
    const file = job === null ? '' : await this.course.readSubmittedFile(job);
    const originalFiles = new Map<string, string>();
    for (const { job: id } of comments)
      originalFiles.set(id, await this.course.readSubmittedFile(id));
    return placeComments(comments, file, (id) => originalFiles.get(id)!);
  }
}
