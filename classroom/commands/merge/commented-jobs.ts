import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { findLine } from '../../points/adjustments/find-line.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import type { Adjustment } from '../../store/adjustments.ts';
import type { NewJob } from '../../store/job-queue.ts';
import { packTree, unpackTree } from '../../uploads/unpacking/pack-tree.ts';
import { type ClassSnapshot, findCell, listStudents } from './class-snapshot.ts';

/** Returns the line that either side's comment is on in my file that counts, if it's still there. */
export async function placeComment(
  row: Adjustment<'comments'>,
  mine: ClassSnapshot,
  copy: OpenedClass,
): Promise<number | null> {
  const { exercise, job, line } = row;
  const [learner = ''] = listStudents(mine, row);
  const current = findCell(mine, learner, exercise)?.job;
  if (current === job) return line;
  const source = (await mine.course.store.data.raw.getJob(job)) ? mine.course : copy;
  const read = (course: OpenedClass, id: string) =>
    course.readSubmittedFile(id).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error;
      throw new ClassInputError(
        `${learner}'s code for ${exercise} has a comment, but is missing from ${course === copy ? 'the copy' : course.out}.`,
        'Restore its submissions folder, and merge again.',
      );
    });
  const commented = await read(source, job);
  return current ? findLine(commented, await read(mine.course, current), line) : null;
}

/**
 * Copies the files that these rows comment on, and returns the jobs that the class lacks. A copy
 * has jobs of its own after `class add` or a regrade. Its results are never taken over.
 */
export async function importCommentedFiles(
  rows: readonly Adjustment[],
  { store, out }: OpenedClass,
  copy: OpenedClass,
): Promise<NewJob[]> {
  const jobs: NewJob[] = [];
  const trees = join(out, 'submissions');
  for (const id of new Set(rows.flatMap((row) => (row.table === 'comments' ? row.job : [])))) {
    if (await store.data.raw.getJob(id)) continue;
    const job = (await copy.store.data.raw.getJob(id))!;
    const packed = packTree((await copy.locateSubmittedFile(id)).root);
    mkdirSync(trees, { recursive: true });
    if (!existsSync(join(trees, job.tree))) unpackTree(packed, trees, job.tree);
    await store.submissions?.put(job.tree, packed);
    jobs.push(job);
  }
  return jobs;
}
