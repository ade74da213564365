import * as v from 'valibot';
import { chooseAttempt } from '../adjustments/choose-attempt.ts';
import { commentLine } from '../adjustments/comment-line.ts';
import { commentOverall } from '../adjustments/comment-overall.ts';
import { excuseLearner } from '../adjustments/excuse-learner.ts';
import { extendLearner } from '../adjustments/extend-learner.ts';
import { setPoints } from '../adjustments/set-points.ts';
import type { OpenedClass } from '../opened-class.ts';
import { ConcurrentChangeError } from '../store/adjustment-log.ts';
import { getWorkView, type ManualPoints, type WorkView } from './marking-view.ts';

const text = v.pipe(v.string(), v.maxLength(10_000, 'Text is limited to 10,000 characters.'));
const points = v.nullable(v.pipe(v.number(), v.finite(), v.minValue(0)));
const work = { learner: v.string(), exercise: v.string() };

/** What somebody decides on the page. `was` is what they saw before: nothing of another person's is overwritten unseen. */
export const markSchema = v.variant('do', [
  v.strictObject({
    do: v.literal('comment'),
    ...work,
    line: v.pipe(v.number(), v.integer(), v.minValue(1)),
    text: v.nullable(text),
    was: v.nullable(v.string()),
    /** What the same page has sent before, without an answer yet. */
    sent: v.optional(v.nullable(v.string())),
  }),
  v.strictObject({
    do: v.literal('overall'),
    ...work,
    text: v.nullable(text),
    was: v.nullable(v.string()),
    sent: v.optional(v.nullable(v.string())),
  }),
  // `was` is the upload that the marker has seen.
  v.strictObject({ do: v.literal('marked'), ...work, marked: v.boolean(), was: v.string() }),
  v.strictObject({
    do: v.literal('points'),
    ...work,
    group: v.nullable(v.string()),
    points,
    reason: text,
    bonus: v.optional(v.boolean()),
    latePenalty: v.optional(v.boolean()),
    was: points,
    wasReason: v.optional(v.string()),
    sent: v.optional(points),
  }),
  v.strictObject({
    do: v.literal('excuse'),
    ...work,
    excused: v.boolean(),
    reason: text,
    was: v.boolean(),
  }),
  v.strictObject({
    do: v.literal('extend'),
    ...work,
    text: v.nullable(text),
    was: v.nullable(v.string()),
  }),
  v.strictObject({
    do: v.literal('attempt'),
    ...work,
    attempt: v.nullable(v.number()),
    reason: text,
    was: v.nullable(v.number()),
  }),
]);

export type Mark = v.InferOutput<typeof markSchema>;

/** So often somebody else may decide something just before us. */
const tries = 20;

/**
 * Keeps a decision; gives the work as it is then, and whether it was kept: it is not if somebody else has changed the same since it
 * was seen. Throws ClassInputError for what cannot be.
 */
export async function markWork(
  course: OpenedClass,
  mark: Mark,
): Promise<{ readonly kept: boolean; readonly work: WorkView }> {
  for (let attempt = 1; ; attempt++) {
    const before = await getWorkView(course, mark.learner, mark.exercise);
    const known = [mark.was, ...('sent' in mark && mark.sent !== undefined ? [mark.sent] : [])];
    if (!known.includes(readValue(before, mark)) || hasOtherReason(before, mark))
      return { kept: false, work: before };
    try {
      await carryOut(course, { ...mark, learner: before.learner }, before.version);
      return { kept: true, work: await getWorkView(course, mark.learner, mark.exercise) };
    } catch (error) {
      if (!(error instanceof ConcurrentChangeError) || attempt === tries) throw error;
    }
  }
}

/** What a mark would change, as it is. */
function readValue(view: WorkView, mark: Mark): Mark['was'] {
  switch (mark.do) {
    case 'comment':
      return view.comments[mark.line] ?? null;
    case 'overall':
      return view.overall;
    case 'marked':
      return view.upload;
    case 'points':
      return findGiven(view, mark.group)?.points ?? null;
    case 'excuse':
      return view.excused;
    case 'extend':
      return view.extended;
    case 'attempt':
      return view.chosen;
  }
}

function hasOtherReason(view: WorkView, mark: Mark): boolean {
  if (mark.do !== 'points' || mark.wasReason === undefined) return false;
  return mark.wasReason !== (findGiven(view, mark.group)?.reason ?? '');
}

function findGiven(view: WorkView, group: string | null): ManualPoints | null {
  return (
    (group === null ? view : view.groups.find((each) => each.group === group))?.override ?? null
  );
}

async function carryOut(course: OpenedClass, mark: Mark, since: number): Promise<void> {
  switch (mark.do) {
    case 'comment':
      await commentLine(course, { ...mark, since });
      break;
    case 'overall':
      await commentOverall(course, { ...mark, since });
      break;
    case 'marked':
      await course.store.data.adjustments.mark({ ...mark, upload: mark.was }, since);
      break;
    case 'points':
      await setPoints(course, {
        ...mark,
        group: mark.group ?? undefined,
        unit: 'assignment',
        since,
      });
      break;
    case 'excuse':
      await excuseLearner(course, { ...mark, since });
      break;
    case 'extend':
      await extendLearner(course, { ...mark, reason: '', since });
      break;
    case 'attempt':
      await chooseAttempt(course, { ...mark, since });
  }
}
