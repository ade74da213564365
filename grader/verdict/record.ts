import * as v from 'valibot';
import { resolveGroups } from '../../exercises/index.ts';

const place = v.object({ file: v.string(), line: v.number(), column: v.number() });

const testStatus = v.picklist(['passed', 'failed', 'timed-out', 'not-run']);

const differenceSchema = v.object({
  /** The way to it in both values, as code: `[2].metadata.name`; empty for the values themselves. */
  at: v.string(),
  expected: v.nullable(v.string()),
  received: v.nullable(v.string()),
});

const testSchema = v.object({
  /** `<group> > <describe> > <test name>`, unique in the suite. */
  id: v.string(),
  /** Title of the top-level describe. */
  group: v.string(),
  /** What should happen, a sentence. */
  name: v.string(),
  status: testStatus,
  /** What the test did to the learner's code, one text a call, most of one line, in call order; the last ones if there were many. */
  did: v.array(v.string()),
  /** What should have come, as text; null when the failure is not about a value. */
  expected: v.nullable(v.string()),
  /** What came instead, or what was thrown, as text. */
  received: v.nullable(v.string()),
  /** Where the two differ, the first few places; not there when the values as a whole say it. Null: nothing is, or must be, there. */
  differences: v.exactOptional(v.array(differenceSchema)),
  /** The remark: what happened instead, in the domain's words. Empty for a passed test. */
  message: v.string(),
  /** Where in the learner's file an error arose; null when only a value was wrong. */
  at: v.nullable(place),
  /** Lines of that file whose calls led there, the nearest first; only where the place itself may be innocent. */
  calledFrom: v.exactOptional(v.array(v.number())),
  /** What the learner wrote there: the line, and the others of a call that begins in it. */
  code: v.exactOptional(v.string()),
  /** What the learner's code printed during this test, capped. */
  output: v.string(),
  /** Seed, to see a randomised failure again; null when nothing was random. */
  seed: v.nullable(v.number()),
  /** How a failed test went, one sentence or call a step; only where a trace was asked for. */
  trace: v.exactOptional(v.array(v.string())),
  /** What a passed test has seen that could be better; it costs no point. */
  advice: v.exactOptional(v.string()),
});

const recordSchema = v.object({
  format: v.literal('course/result/v1'),
  exercise: v.string(),
  submission: v.object({ file: v.string(), hash: v.string() }),
  suite: v.object({ hash: v.string() }),
  course: v.object({ version: v.string() }),
  /** Where the learner's code ran. In a `browser`, it ran beside the suite, and could forge the verdict. */
  sandbox: v.picklist(['bubblewrap', 'user', 'process', 'browser']),
  seed: v.number(),
  status: v.picklist(['passed', 'failed', 'timed-out', 'error', 'not-gradable']),
  /** What stopped the whole grading: the syntax error, the crash, our own trouble. Null when tests ran. */
  problem: v.nullable(
    v.object({
      kind: v.string(),
      message: v.string(),
      at: v.nullable(place),
      /** What the learner wrote there. */
      code: v.exactOptional(v.string()),
      /** What the learner's code had printed by then, capped; only where it printed something. */
      output: v.exactOptional(v.string()),
    }),
  ),
  /** Errors of the type checker, shown beside the verdict; they never decide it. Null: not checked. */
  typeErrors: v.nullable(
    v.array(
      v.object({
        at: place,
        message: v.string(),
        /** Name of the function or method that it stands in. */
        within: v.exactOptional(v.string()),
      }),
    ),
  ),
  points: v.number(),
  maxPoints: v.number(),
  /** What each group of tests earned, in suite order. Older records do not say it; `listGroupPoints` knows what they mean. */
  groups: v.exactOptional(
    v.array(v.object({ group: v.string(), earned: v.number(), worth: v.number() })),
  ),
  durationMs: v.number(),
  /** Boxes that ended or crashed while this was graded: by the learner's doing, or killed from outside. */
  boxesEnded: v.optional(v.number(), 0),
  tests: v.array(testSchema),
});

/** A place in the learner's file; line and column count from 1. */
export type Place = v.InferOutput<typeof place>;
/** A place where what came is not what was expected. */
export type Difference = v.InferOutput<typeof differenceSchema>;
/** One test of a grading, in suite order. */
export type TestResult = v.InferOutput<typeof testSchema>;
/** The one truth about one grading, `course/result/v1`: screens, reports and gradebooks are views of it. */
export type ResultRecord = v.InferOutput<typeof recordSchema>;

/** Checks a value that claims to be a result record, for example one read from disk. Throws ValiError. */
export function parseResultRecord(value: unknown): ResultRecord {
  return withCurrentGroups(v.parse(recordSchema, value));
}

/** Updates the group titles in a record that an older version may have stored. */
export function withCurrentGroups(record: ResultRecord): ResultRecord {
  const { exercise, tests, groups } = record;
  return {
    ...record,
    tests: resolveGroups(exercise, tests),
    ...(groups && { groups: resolveGroups(exercise, groups) }),
  };
}
