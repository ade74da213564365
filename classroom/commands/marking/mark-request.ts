import * as v from 'valibot';

const textSchema = v.pipe(v.string(), v.maxLength(10_000, 'Text is limited to 10,000 characters.'));
const pointsSchema = v.nullable(v.pipe(v.number(), v.finite(), v.minValue(0)));
const workFields = {
  learner: v.string(),
  exercise: v.string(),
  /** Whether the change is for the student's teammates too. */
  team: v.optional(v.boolean()),
  /** Identifies the submission whose code is on the page. */
  upload: v.optional(v.string()),
};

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
    /** What the exercise is worth on the page. */
    of: v.optional(v.number()),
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
