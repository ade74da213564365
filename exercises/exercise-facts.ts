import * as v from 'valibot';
import { AuthorError, checkJson } from './checked.ts';

const name = v.pipe(
  v.string(),
  v.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'use lowercase words joined by hyphens'),
);
const id = v.pipe(
  v.string(),
  v.regex(/^[a-z0-9-]+\/[a-z0-9-]+$/, 'use the form component/exercise'),
);
const wholeNumber = v.pipe(v.number(), v.integer(), v.minValue(1));

/** The shape of exercise.json. Points are per group: a group is a top-level describe of the suite. */
const ExerciseFactsSchema = v.strictObject({
  id,
  component: name,
  title: v.pipe(v.string(), v.minLength(1)),
  /** What the finished part does in the cluster, in one sentence, for the page of what was built. */
  does: v.optional(v.pipe(v.string(), v.minLength(1))),
  /** Id of the lesson that teaches it, without its number: `etcd/revisions`. */
  lesson: id,
  /** Place in the whole course, smaller first; the map's number times ten. */
  order: wholeNumber,
  difficulty: v.picklist(['easy', 'medium', 'hard']),
  minutes: wholeNumber,
  /** Does it belong to the core path, which leads to a small cluster that works? Its lesson does then, too. */
  heart: v.optional(v.boolean(), false),
  /** Place on the core path, smaller first. Absent: behind all that have one, in the order of the whole course. */
  heartOrder: v.optional(wholeNumber),
  /** Title of the milestone on the core path that ends with this exercise. */
  milestone: v.optional(v.pipe(v.string(), v.minLength(1))),
  /**
   * Does the brief say only what must be true in the end? Then the reference is one design of many, so accepted solutions in other
   * designs prove the suite, in place of a mutation score.
   */
  open: v.optional(v.boolean()),
  /** Ids of exercises whose ideas this one builds on. */
  needs: v.array(id),
  /** Id of another exercise whose simulation is played with this one as well. An exercise's own needs no word. */
  simulation: v.optional(v.nullable(id), null),
  /** Group title -> points, in the order of the suite. */
  points: v.pipe(
    v.record(v.string(), wholeNumber),
    v.check((p) => Object.keys(p).length > 0, 'list at least one group'),
  ),
  /**
   * Title of a step -> the groups of tests that pass once it is written, both in order. Each step of the stub is one, and the
   * last ones hold the groups that need everything. Absent: each group is a step.
   */
  steps: v.optional(v.record(v.string(), v.pipe(v.array(v.string()), v.minLength(1)))),
  /**
   * Group title -> how much of it a class may see: `group` (which tests failed, by number),
   * `names` (also what each test is about; the default), `values` (all that practice at home shows).
   */
  shown: v.optional(v.record(v.string(), v.picklist(['group', 'names', 'values'])), {}),
  /** Does a grading take a second or more? Then the first failure is shown at once, while the other tests still run. */
  slow: v.optional(v.boolean()),
  /** Wall-clock limit of one test in milliseconds. */
  timeLimitMs: v.optional(wholeNumber, 3000),
});

/** What exercise.json says. */
export type ExerciseFacts = v.InferOutput<typeof ExerciseFactsSchema>;

/** Reads the text of an exercise.json. Throws AuthorError naming file, field and fix. */
export function parseExerciseFacts(text: string, path: string, expectedId: string): ExerciseFacts {
  const facts = checkJson(ExerciseFactsSchema, text, path);
  if (facts.id !== expectedId)
    throw new AuthorError(
      path,
      'id',
      `is "${facts.id}" but the directory is "${expectedId}"`,
      `change it to "${expectedId}" or move the directory`,
    );
  if (facts.component !== expectedId.split('/')[0])
    throw new AuthorError(
      path,
      'component',
      `is "${facts.component}"`,
      `change it to "${expectedId.split('/')[0]}", the name of the parent directory`,
    );
  if (facts.heartOrder !== undefined && !facts.heart)
    throw new AuthorError(
      path,
      'heartOrder',
      `is ${facts.heartOrder}, but the exercise isn't on the core path`,
      'set "heart": true or remove "heartOrder"',
    );
  requireEachGroupOnce(facts, path);
  return facts;
}

/** A group that no step names would never be shown. */
function requireEachGroupOnce({ steps, points }: ExerciseFacts, path: string): void {
  if (!steps) return;
  const named = Object.values(steps).flat();
  const groups = Object.keys(points);
  const wrong =
    named.find((group, i) => !groups.includes(group) || named.indexOf(group) !== i) ??
    groups.find((group) => !named.includes(group));
  if (wrong === undefined) return;
  const problem = groups.includes(wrong)
    ? `${named.includes(wrong) ? `lists the group "${wrong}" twice` : `doesn't list the group "${wrong}"`}`
    : `lists "${wrong}", which isn't a group in \`points\``;
  throw new AuthorError(path, 'steps', problem, 'list each group in `points` in exactly one step');
}
