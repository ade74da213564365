import * as v from 'valibot';
import { AuthorError, parseContentJson } from './validate-content.ts';

const name = v.pipe(
  v.string(),
  v.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'use lowercase words joined by hyphens'),
);
const id = v.pipe(
  v.string(),
  v.regex(/^[a-z0-9-]+\/[a-z0-9-]+$/, 'use the form component/exercise'),
);
const positiveInteger = v.pipe(v.number(), v.integer(), v.minValue(1));
const text = v.pipe(v.string(), v.minLength(1));

/** Other fields are ignored, because an author's file may have some that earlier versions required. */
const MilestoneSchema = v.object({
  title: text,
  /** The goal that the milestone's checkpoint offers. Its check exports `decisions`. */
  goal: name,
});

/**
 * The schema of exercise.json. An exercise has a brief (the instructions), a stub (the starter
 * file), a reference solution and a test suite. Points are awarded per group, which is a top-level
 * `describe` in the suite.
 */
const ExerciseMetadataSchema = v.strictObject({
  id,
  component: name,
  title: v.pipe(v.string(), v.minLength(1)),
  /**
   * One sentence on what the finished code does in the cluster, for the page that shows what the
   * learner has built.
   */
  does: v.optional(v.pipe(v.string(), v.minLength(1))),
  /** Id of the lesson that teaches the exercise, without its number: `etcd/revisions`. */
  lesson: id,
  /** Position in the catalog and among the exercises of its lesson, lowest first. */
  order: positiveInteger,
  difficulty: v.picklist(['easy', 'medium', 'hard']),
  minutes: positiveInteger,
  /**
   * Adds a custom exercise, and with it its lesson, to the core path. The course's own exercises
   * are listed in `course-path.ts` instead, and use neither this field nor the next two.
   */
  heart: v.optional(v.boolean(), false),
  /** Its position on the core path, whose own exercises are at 10, 20 and so on. By default, last. */
  heartOrder: v.optional(positiveInteger),
  /** An additional milestone that ends with this exercise. An older, title-only one is ignored. */
  milestone: v.optional(v.lazy((value) => (typeof value === 'string' ? text : MilestoneSchema))),
  /**
   * True if the brief only describes the end result. The reference is then one design among many,
   * so the suite is verified with differently designed accepted solutions instead of a mutation
   * score.
   */
  open: v.optional(v.boolean()),
  /** Ids of the exercises that this one builds on. */
  needs: v.array(id),
  /**
   * Id of another exercise whose simulation can also run this one. An exercise's own simulation is
   * found automatically.
   */
  simulation: v.optional(v.nullable(id), null),
  /** Maps group titles to points, in suite order. */
  points: v.pipe(
    v.record(v.string(), positiveInteger),
    v.check((p) => Object.keys(p).length > 0, 'list at least one group'),
  ),
  /**
   * Maps each step's title to the test groups that pass once it's implemented, both in order. There
   * is an entry for each step in the stub, and the last entries hold the groups that need all of
   * the code. By default, each group is a step.
   */
  steps: v.optional(v.record(v.string(), v.pipe(v.array(v.string()), v.minLength(1)))),
  /**
   * Maps group titles to how much a class may see: `group` (which tests failed, by number), `names`
   * (also the test titles; the default) or `values` (everything that self-study shows).
   */
  shown: v.optional(v.record(v.string(), v.picklist(['group', 'names', 'values'])), {}),
  /**
   * True if grading takes a second or more. The first failure is then shown right away, while the
   * other tests are still running.
   */
  slow: v.optional(v.boolean()),
  /** Wall-clock time limit per test. */
  timeLimitMs: v.optional(positiveInteger, 3000),
});

/** The contents of exercise.json. */
export type ExerciseMetadata = v.InferOutput<typeof ExerciseMetadataSchema>;

/** Parses an exercise.json. Throws AuthorError with the file, the field and the fix. */
export function parseExerciseMetadata(
  text: string,
  path: string,
  expectedId: string,
): ExerciseMetadata {
  const metadata = parseContentJson(ExerciseMetadataSchema, text, path);
  if (metadata.id !== expectedId)
    throw new AuthorError(
      path,
      'id',
      `is "${metadata.id}" but the directory is "${expectedId}"`,
      `change it to "${expectedId}" or move the directory`,
    );
  if (metadata.component !== expectedId.split('/')[0])
    throw new AuthorError(
      path,
      'component',
      `is "${metadata.component}"`,
      `change it to "${expectedId.split('/')[0]}", the name of the parent directory`,
    );
  if (metadata.heartOrder !== undefined && !metadata.heart)
    throw new AuthorError(
      path,
      'heartOrder',
      `is ${metadata.heartOrder}, but the exercise isn't on the core path`,
      'set "heart": true or remove "heartOrder"',
    );
  validateSteps(metadata, path);
  return metadata;
}

/**
 * Checks that every group is in exactly one step. A group that's in no step would never be shown.
 */
function validateSteps({ steps, points }: ExerciseMetadata, path: string): void {
  if (!steps) return;
  const listed = Object.values(steps).flat();
  const groups = Object.keys(points);
  const invalidGroup =
    listed.find((group, i) => !groups.includes(group) || listed.indexOf(group) !== i) ??
    groups.find((group) => !listed.includes(group));
  if (invalidGroup === undefined) return;
  const problem = groups.includes(invalidGroup)
    ? `${listed.includes(invalidGroup) ? `lists the group "${invalidGroup}" twice` : `doesn't list the group "${invalidGroup}"`}`
    : `lists "${invalidGroup}", which isn't a group in \`points\``;
  throw new AuthorError(path, 'steps', problem, 'list each group in `points` in exactly one step');
}
