import { groupBy } from '../../platform/index.ts';
import type { GradebookCell } from '../gradebook/cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import type { LineComment } from '../store/adjustment-log.ts';
import { type PlacedComment, type PlacedComments, placeComments } from './place-comments.ts';

/** A comment whose line is gone: the teacher should know, the learner reads nothing of it. */
export interface LostComment {
  readonly learner: string;
  readonly exercise: string;
  readonly text: string;
}

/** A class's comments, placed in the files that count now. */
export class CommentedFiles {
  private constructor(
    private readonly course: OpenedClass,
    private readonly comments: ReadonlyMap<string, readonly LineComment[]>,
  ) {}

  static async read(course: OpenedClass): Promise<CommentedFiles> {
    const all = await course.store.data.adjustments.comments();
    const comments = groupBy(all, ({ learner, exercise }) => `${learner}\n${exercise}`);
    return new CommentedFiles(course, comments);
  }

  /** All that was ever written on a learner's exercise, oldest first. */
  list(learner: string, { exercise }: GradebookCell): readonly LineComment[] {
    return this.comments.get(`${learner}\n${exercise}`) ?? [];
  }

  /** The comments of a learner's exercise that have a line. */
  async place(learner: string, cell: GradebookCell): Promise<readonly PlacedComment[]> {
    return (await this.placeAll(this.list(learner, cell), cell)).placed;
  }

  /** The comments that have no line any more. */
  async listLost(rows: readonly GradebookRow[]): Promise<LostComment[]> {
    const all: LostComment[] = [];
    for (const { learner, cells } of rows)
      for (const cell of cells) {
        const { lost } = await this.placeAll(this.listMoved(learner.id, cell), cell);
        all.push(...lost.map((text) => ({ learner: learner.id, exercise: cell.exercise, text })));
      }
    return all;
  }

  /** What was written beside another file than the one that counts: only that can be lost. */
  listMoved(learner: string, cell: GradebookCell): readonly LineComment[] {
    return this.list(learner, cell).filter(({ job }) => job !== cell.job);
  }

  private async placeAll(
    own: readonly LineComment[],
    { job }: GradebookCell,
  ): Promise<PlacedComments> {
    if (own.length === 0) return { placed: [], lost: [] };
    const file = job === null ? '' : await this.course.readHandedIn(job);
    const beside = new Map<string, string>();
    for (const { job: id } of own) beside.set(id, await this.course.readHandedIn(id));
    return placeComments(own, file, (id) => beside.get(id)!);
  }
}
