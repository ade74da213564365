import * as v from 'valibot';
import type { AdjustableClass } from '../adjustments/adjustable-class.ts';
import { ConcurrentChangeError } from '../store/adjustment-log.ts';
import { getWorkView, type ManualPoints, type WorkView } from './marking-view.ts';

const textSchema = v.pipe(v.string(), v.maxLength(10_000, 'Text is limited to 10,000 characters.'));
const pointsSchema = v.nullable(v.pipe(v.number(), v.finite(), v.minValue(0)));
const workFields = { learner: v.string(), exercise: v.string() };

/**
 * A change submitted from the page on which teachers mark work by hand. `do` is the kind of change.
 * Saving is a compare-and-swap: `was` is the value that the marker last saw, and the change is only
 * applied if the current value still equals it or `sent`.
 */
export const markSchema = v.variant('do', [
  v.strictObject({
    do: v.literal('comment'),
    ...workFields,
    line: v.pipe(v.number(), v.integer(), v.minValue(1)),
    text: v.nullable(textSchema),
    was: v.nullable(v.string()),
    /** A value that this page sent earlier and hasn't had a response to yet. */
    sent: v.optional(v.nullable(v.string())),
  }),
  v.strictObject({
    do: v.literal('overall'),
    ...workFields,
    text: v.nullable(textSchema),
    was: v.nullable(v.string()),
    sent: v.optional(v.nullable(v.string())),
  }),
  // `was` identifies the upload that the marker saw.
  v.strictObject({ do: v.literal('marked'), ...workFields, marked: v.boolean(), was: v.string() }),
  v.strictObject({
    do: v.literal('points'),
    ...workFields,
    group: v.nullable(v.string()),
    points: pointsSchema,
    reason: textSchema,
    bonus: v.optional(v.boolean()),
    latePenalty: v.optional(v.boolean()),
    was: pointsSchema,
    wasReason: v.optional(v.string()),
    sent: v.optional(pointsSchema),
  }),
  v.strictObject({
    do: v.literal('excuse'),
    ...workFields,
    excused: v.boolean(),
    reason: textSchema,
    was: v.boolean(),
  }),
  v.strictObject({
    do: v.literal('extend'),
    ...workFields,
    text: v.nullable(textSchema),
    was: v.nullable(v.string()),
  }),
  v.strictObject({
    do: v.literal('attempt'),
    ...workFields,
    attempt: v.nullable(v.number()),
    reason: textSchema,
    was: v.nullable(v.number()),
  }),
]);

export type MarkRequest = v.InferOutput<typeof markSchema>;

/** How many times to try if concurrent changes keep getting in first. */
const maxTries = 20;

/**
 * Saves a change and returns the updated view of the student's exercise. `saved` is false if
 * someone else changed the same value after the marker saw it. The write fails if any other change
 * lands between the check and the write, in which case both are retried. Throws ClassInputError for
 * an invalid change.
 */
export async function applyMarkRequest(
  course: AdjustableClass,
  request: MarkRequest,
): Promise<{ readonly saved: boolean; readonly work: WorkView }> {
  for (let attempt = 1; ; attempt++) {
    const before = await getWorkView(course, request.learner, request.exercise);
    const expectedValues = [
      request.was,
      ...('sent' in request && request.sent !== undefined ? [request.sent] : []),
    ];
    if (
      !expectedValues.includes(getCurrentValue(before, request)) ||
      hasReasonChanged(before, request)
    )
      return { saved: false, work: before };
    try {
      await saveChange(course, { ...request, learner: before.learner, since: before.version });
      return { saved: true, work: await getWorkView(course, request.learner, request.exercise) };
    } catch (error) {
      if (!(error instanceof ConcurrentChangeError) || attempt === maxTries) throw error;
    }
  }
}

/** Returns the current value of the field that a request would change. */
function getCurrentValue(view: WorkView, request: MarkRequest): MarkRequest['was'] {
  switch (request.do) {
    case 'comment':
      return view.comments[request.line] ?? null;
    case 'overall':
      return view.overall;
    case 'marked':
      return view.upload;
    case 'points':
      return findOverride(view, request.group)?.points ?? null;
    case 'excuse':
      return view.excused;
    case 'extend':
      return view.extended;
    case 'attempt':
      return view.chosen;
  }
}

function hasReasonChanged(view: WorkView, request: MarkRequest): boolean {
  if (request.do !== 'points' || request.wasReason === undefined) return false;
  return request.wasReason !== (findOverride(view, request.group)?.reason ?? '');
}

function findOverride(view: WorkView, group: string | null): ManualPoints | null {
  return (
    (group === null ? view : view.groups.find((candidate) => candidate.group === group))
      ?.override ?? null
  );
}

function saveChange(
  course: AdjustableClass,
  request: MarkRequest & { readonly since: number },
): Promise<unknown> {
  switch (request.do) {
    case 'comment':
      return course.comment(request);
    case 'overall':
      return course.commentOverall(request);
    case 'marked': {
      const { learner, exercise, marked, was: upload, since } = request;
      return course.store.data.adjustments.append(
        'marks',
        { learner, exercise, upload, marked },
        since,
      );
    }
    case 'points':
      return course.override({ ...request, group: request.group ?? undefined, unit: 'assignment' });
    case 'excuse':
      return course.excuse(request);
    case 'extend':
      return course.extend({ ...request, reason: '' });
    case 'attempt':
      return course.chooseAttempt(request);
  }
}
