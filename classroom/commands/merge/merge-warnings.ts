import { getSubject } from '../../authors/people/roster-history.ts';
import { describeDoubt, listChoices } from '../../authors/people/wording.ts';
import { formatAnswerInstructions } from '../../inputs/assignment/answers.ts';
import type { Adjustment } from '../../store/adjustments.ts';
import { isChoice } from '../../store/hash-row.ts';
import type { Question } from '../../store/questions.ts';
import type { ClassPair } from './class-pair.ts';
import { type ClassSnapshot, findCell, formatStudent, listStudents } from './class-snapshot.ts';
import { placeComment } from './commented-jobs.ts';
import type { Entry } from './read-entries.ts';

/**
 * Says how my class differs from `theirs`, which is what the author of an entry saw. The entry
 * stays all the same, as the teacher's own adjustments do after a regrade.
 */
export async function listCaveats(pair: ClassPair, { row, value }: Entry): Promise<string[]> {
  const { mine, theirs, ids } = pair;
  const [myId = ''] = listStudents(mine, row);
  // The authors of an upload may be other students in their class.
  const [theirId = ''] = row.learner
    ? ([...ids].find(([, id]) => id === myId) ?? [])
    : listStudents(theirs, row);
  const my = mine.rows.get(myId);
  const their = theirs.rows.get(theirId);
  if (value === null || !my || !their) return [];
  const isExcused = my.excused && !their.excused;
  if (isExcused && (row.table === 'overrides' || row.table === 'additions'))
    return ['this has no effect while the student is excused'];
  if (row.table === 'overrides' || row.table === 'comments')
    return listCellCaveats(pair, row, myId, theirId);
  if (row.table === 'additions')
    return isRetimed(mine, row.learner, row) && !isRetimed(theirs, theirId, row)
      ? ['the time that was set with `class attempt` counts instead of this one']
      : [];
  const isAboutAllWork = isChoice(row) || row.table === 'overall_comments';
  return isAboutAllWork && hasExtraUploads(mine, myId, theirs, theirId)
    ? ["there's an upload that its author hadn't seen"]
    : [];
}

async function listCellCaveats(
  { mine, theirs }: ClassPair,
  row: Adjustment<'overrides' | 'comments'>,
  myId: string,
  theirId: string,
): Promise<string[]> {
  const my = findCell(mine, myId, row.exercise);
  const their = findCell(theirs, theirId, row.exercise);
  if (!my) return ['the exercise no longer counts'];
  const isComment = row.table === 'comments';
  const markedJob = isComment ? row.job : (their?.job ?? null);
  const isOtherWork =
    my.job !== markedJob &&
    (await readSubmissionHash(mine, my.job)) !== (await readSubmissionHash(theirs, markedJob));
  const isGone = isComment && (await placeComment(row, mine, theirs.course)) === null;
  const isHidden = !isComment && row.group && my.override && !their?.override;
  return [
    ...(isOtherWork ? ['this is about older or other work than what counts now'] : []),
    ...(isGone ? ["the line is gone, so the student won't see the comment"] : []),
    ...(isHidden ? ["this can't count together with points for the whole exercise"] : []),
  ];
}

/** Says what a merge has changed for one of my own entries. */
export async function listOwnCaveats(
  before: ClassSnapshot,
  after: ClassSnapshot,
  entry: Entry,
): Promise<string[]> {
  const ids = new Map([[entry.row.learner, entry.row.learner]]);
  const known = await listCaveats({ mine: before, theirs: before, ids }, entry);
  const caveats = await listCaveats({ mine: after, theirs: before, ids }, entry);
  return caveats.filter((caveat) => !known.includes(caveat));
}

function isRetimed({ uploads }: ClassSnapshot, id: string, row: Adjustment<'additions'>): boolean {
  const { source } = row.work!;
  return uploads.get(id)?.find(({ key }) => key === source)?.correctedMs !== undefined;
}

function hasExtraUploads(a: ClassSnapshot, aId: string, b: ClassSnapshot, bId: string): boolean {
  const known = new Set(b.uploads.get(bId)?.map(({ tree }) => tree));
  known.add(b.rows.get(bId)?.learner.tree ?? '');
  return (a.uploads.get(aId) ?? []).some(({ tree }) => !known.has(tree));
}

/** Lists the students for whom the colleague graded code that my class has never had. */
export async function listMissingWork({ mine, theirs, ids }: ClassPair): Promise<string[]> {
  const knownJobs = new Set(await mine.course.store.data.raw.listEnrolledJobs());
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
async function readSubmissionHash(
  { course }: ClassSnapshot,
  job: string | null,
): Promise<string | null> {
  return job && (await course.readGradedJob(job)).submission;
}
