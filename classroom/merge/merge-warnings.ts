import { formatAnswerInstructions } from '../assignment/answers.ts';
import type { Question } from '../gradebook/questions.ts';
import { getSubject } from '../people/roster-history.ts';
import { describeDoubt, listChoices } from '../people/wording.ts';
import type { ClassPair } from './class-pair.ts';
import { type ClassSnapshot, findCell, formatStudent } from './class-snapshot.ts';
import { placeComment } from './commented-jobs.ts';
import { choosesAttempt, type Entry } from './read-entries.ts';

/**
 * Says how my class differs from what the colleague saw when they made an adjustment. It counts all
 * the same, as the teacher's own adjustments do after a regrade.
 */
export async function listCaveats(pair: ClassPair, { table, row, text }: Entry): Promise<string[]> {
  const { mine, theirs, ids } = pair;
  const myId = row.learner as string;
  const theirId = [...ids].find(([, id]) => id === myId)?.[0];
  if (text === null || theirId === undefined) return [];
  if (choosesAttempt(row) || table === 'overall_comments')
    return hasExtraUploads(mine, myId, theirs, theirId) ? ['the copy lacks a newer upload'] : [];
  if (table !== 'overrides' && table !== 'comments') return [];
  const [my, their] = [findCell(mine, myId, row.exercise), findCell(theirs, theirId, row.exercise)];
  if (!my) return ['the exercise no longer counts'];
  const markedJob = (row.job as string | undefined) ?? their?.job ?? null;
  const isOtherWork =
    my.job !== markedJob && (await hashCode(mine, my.job)) !== (await hashCode(theirs, markedJob));
  const isHidden = table === 'comments' && (await placeComment(row, mine, theirs.course)) === null;
  const isRescaled = table === 'overrides' && !row.part && their && their.of !== my.of;
  return [
    ...(isOtherWork ? ['this is about older or other work than what counts now'] : []),
    ...(isHidden ? ["the line is gone, so the student won't see the comment"] : []),
    ...(isRescaled ? [`given out of ${their.of}, but the exercise is now worth ${my.of}`] : []),
  ];
}

function hasExtraUploads(a: ClassSnapshot, aId: string, b: ClassSnapshot, bId: string): boolean {
  const known = new Set(b.uploads.get(bId)?.map(({ tree }) => tree));
  known.add(b.rows.get(bId)?.learner.tree ?? '');
  return (a.uploads.get(aId) ?? []).some(({ tree }) => !known.has(tree));
}

/** Lists the students for whom the colleague graded code that my class has never had. */
export async function listMissingWork({ mine, theirs, ids }: ClassPair): Promise<string[]> {
  const enrollments = await mine.course.store.data.raw.listEnrollments();
  const knownJobs = new Set(enrollments.map(({ job }) => job));
  return [...ids]
    .filter(([theirId, myId]) => hasExtraUploads(theirs, theirId, mine, myId))
    .filter(([id]) => theirs.rows.get(id)!.cells.some(({ job }) => job && !knownJobs.has(job)))
    .map(([, id]) => `${formatStudent(mine, id)}: the copy has an upload that you haven't graded`);
}

/**
 * Asks about the marked students who may be in my class under another name and id. `class grade`
 * had no reason to ask, because it didn't have their marks.
 */
export async function askAboutRenamed({
  mine,
  theirs,
  ids,
}: ClassPair): Promise<Pick<Question, 'text' | 'remedy'>[]> {
  const marked = [...(await theirs.course.store.data.adjustments.listLearners()).values()].flat();
  const unmatched = new Set(marked.filter((id) => !ids.has(id)));
  const { people } = mine.history;
  return people
    .listDoubts()
    .filter(({ candidates }) =>
      candidates.flatMap((one) => people.rowsOf(one)).some(({ id }) => unmatched.has(id)),
    )
    .map((doubt) => ({
      text: `${describeDoubt(doubt, 'the roster')} If so, the copy's marks are theirs.`,
      remedy: `${formatAnswerInstructions(getSubject(doubt.joined), listChoices(doubt))}\nThen merge again.`,
    }));
}

/** Jobs also differ between versions of the course, so only the code tells whether work differs. */
async function hashCode({ course }: ClassSnapshot, job: string | null): Promise<string | null> {
  return job && (await course.readGradedJob(job)).submission;
}
