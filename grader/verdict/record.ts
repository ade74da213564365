import * as v from 'valibot';
import { resolveGroups } from '../../exercises/index.ts';

const locationSchema = v.object({ file: v.string(), line: v.number(), column: v.number() });

const testStatus = v.picklist(['passed', 'failed', 'timed-out', 'not-run']);

const differenceSchema = v.object({
  /** The path within both values, such as `[2].metadata.name`. Empty for the values themselves. */
  at: v.string(),
  expected: v.nullable(v.string()),
  received: v.nullable(v.string()),
});

const trapSchema = v.object({
  /** Set if the line is in a file that the exercise's file imports. */
  file: v.exactOptional(v.string()),
  line: v.number(),
  code: v.string(),
  /** An English message id, translated and filled in with `values` when it's shown. */
  message: v.string(),
  values: v.record(v.string(), v.string()),
  /** Set if the line postpones work, which can fail a test although the file follows every rule. */
  isAsync: v.exactOptional(v.boolean()),
});

const testSchema = v.object({
  /** `<group> > <describe> > <test name>`, unique within the suite. */
  id: v.string(),
  /** The title of the top-level describe. */
  group: v.string(),
  /** A sentence that states the expected behavior. */
  name: v.string(),
  status: testStatus,
  /**
   * The test's calls to the learner's code, in order. One string per call, usually a single line.
   * Only the last ones are kept if there were many.
   */
  did: v.array(v.string()),
  /** What `expected` and `received` are, such as "the Pods that were deleted". */
  compared: v.exactOptional(v.string()),
  /** The expected value, printed. Null if the failure isn't about a value. */
  expected: v.nullable(v.string()),
  /** The actual value or the thrown error, printed. */
  received: v.nullable(v.string()),
  /**
   * The first few differences between the two. Absent if the whole values already make it clear. A
   * null side means that the field is missing, or should be.
   */
  differences: v.exactOptional(v.array(differenceSchema)),
  /** What went wrong, in domain terms. Empty for a passed test. */
  message: v.string(),
  /** Where in the learner's file the error was thrown. Null if only a value was wrong. */
  at: v.nullable(locationSchema),
  /**
   * The lines of that file whose calls led there, nearest first. Only set if the bug may well be in
   * a caller.
   */
  calledFrom: v.exactOptional(v.array(v.number())),
  /**
   * The learner's source at that location: the line, plus the rest of any call that starts on it.
   */
  code: v.exactOptional(v.string()),
  /** What the learner's code printed during this test, truncated. */
  output: v.string(),
  /** The seed that reproduces a random failure. Null if nothing was random. */
  seed: v.nullable(v.number()),
  /** A failed test's steps, one sentence or call each. Only set if a trace was requested. */
  trace: v.exactOptional(v.array(v.string())),
  /** A passed test's tip for improving the code. It costs no points. */
  advice: v.exactOptional(v.string()),
  /** Set on the failure to fix first, if earlier tests fail because they use the same function. */
  isRootCause: v.exactOptional(v.boolean()),
  /** Added after grading, for display only. */
  trap: v.exactOptional(trapSchema),
});

const recordSchema = v.object({
  format: v.literal('course/result/v1'),
  exercise: v.string(),
  submission: v.object({ file: v.string(), hash: v.string() }),
  suite: v.object({ hash: v.string() }),
  course: v.object({ version: v.string() }),
  /**
   * Where the learner's code ran. In a `browser` it runs alongside the suite and could forge the
   * verdict.
   */
  sandbox: v.picklist(['bubblewrap', 'user', 'process', 'browser']),
  seed: v.number(),
  status: v.picklist(['passed', 'failed', 'timed-out', 'error', 'not-gradable']),
  /**
   * What stopped the whole grading, such as a syntax error, a crash or a grader failure. Null if
   * the tests ran.
   */
  problem: v.nullable(
    v.object({
      kind: v.string(),
      message: v.string(),
      at: v.nullable(locationSchema),
      /** The learner's source at that location. */
      code: v.exactOptional(v.string()),
      /** What the learner's code had printed by then, truncated. Absent if it printed nothing. */
      output: v.exactOptional(v.string()),
      trap: v.exactOptional(trapSchema),
    }),
  ),
  /**
   * What the file and its imports printed at their top level, truncated. Absent if they printed
   * nothing. If the file failed to load, `problem` has the output instead.
   */
  output: v.exactOptional(v.string()),
  /**
   * Type errors. They are shown with the verdict but never affect it. Null if types weren't
   * checked.
   */
  typeErrors: v.nullable(
    v.array(
      v.object({
        at: locationSchema,
        message: v.string(),
        /** The name of the enclosing function or method. */
        within: v.exactOptional(v.string()),
        /** The line of source, with its indentation and without its comment. */
        code: v.exactOptional(v.string()),
        /** Only in older records: the functions that can run this line. */
        affects: v.exactOptional(v.array(v.string())),
      }),
    ),
  ),
  points: v.number(),
  maxPoints: v.number(),
  /**
   * The points that each test group earned, in suite order. Older records lack this, and
   * `listGroupPoints` reconstructs it.
   */
  groups: v.exactOptional(
    v.array(v.object({ group: v.string(), earned: v.number(), worth: v.number() })),
  ),
  durationMs: v.number(),
  /**
   * The number of sandboxes that exited or crashed during grading, whether the learner's code
   * caused it or they were killed from outside.
   */
  boxesEnded: v.optional(v.number(), 0),
  tests: v.array(testSchema),
  /**
   * The number of the current step, if it only fails because the learner hasn't started it. Added
   * by the workspace, for display only.
   */
  unstartedStep: v.exactOptional(v.number()),
});

/** A location in the learner's file. Lines and columns start at 1. */
export type SourceLocation = v.InferOutput<typeof locationSchema>;
/** One difference between the expected and the received value. */
export type Difference = v.InferOutput<typeof differenceSchema>;
/** A line that probably doesn't do what it would in the learner's usual language. */
export type Trap = v.InferOutput<typeof trapSchema>;
/** The result of one test. */
export type TestResult = v.InferOutput<typeof testSchema>;
/**
 * The stored result of one grading, `course/result/v1`. Screens, reports and gradebooks are all
 * derived from it.
 */
export type ResultRecord = v.InferOutput<typeof recordSchema>;

/** Validates a result record, for example one read from disk. Throws ValiError. */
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
