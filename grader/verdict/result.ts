import type { Exercise } from '../../exercises/index.ts';
import { resolveGroups } from '../../exercises/index.ts';
import { escapeControlChars } from '../../text/index.ts';
import { maxOutputChars } from '../boundary/wire.ts';
import { courseVersion } from '../course-version.ts';
import { overflowPattern } from '../engine/submission/stack-frames.ts';
import { withSuiteLine } from '../engine/suite/locate-in-suite.ts';
import type { RawProblem, RawRun, RawTest } from '../engine/thread/raw-run.ts';
import type { Difference, ResultRecord, SourceLocation, TestResult } from './record.ts';
import { computeGroupPoints } from './rules/group-points.ts';
import { isGraderFailure } from './rules/test-state.ts';
import { withSuggestedFix } from './suggest-fix.ts';

/** The inputs of a grading that go into its record, whatever the outcome. */
export interface GradingInfo {
  readonly exercise: Exercise;
  readonly file: string;
  readonly suite: {
    readonly hash: string;
    /** The ids of the tests that must each run once for a verdict. */
    readonly tests: readonly string[];
    readonly sourceMap?: string;
  };
  readonly seed: number;
  readonly strength: ResultRecord['sandbox'];
  readonly durationMs: number;
}

/** How a grading ended: the tests ran, the engine failed, or the file couldn't even be read. */
export type GradingOutcome =
  | { readonly run: RawRun; readonly submission: LocatableSubmission }
  | {
      readonly internalError: string;
      /** Only set if the cause is a mistake in the suite. */
      readonly suiteStack?: string | undefined;
      readonly submission: LocatableSubmission;
    }
  | {
      readonly problem: {
        readonly kind: string;
        readonly message: string;
        readonly at: SourceLocation | null;
      };
    };

interface LocatableSubmission {
  listCallers?(stack: string | null): number[];
  readonly hash: string;
  locate(stack: string | null): SourceLocation | null;
  quote(location: SourceLocation): string;
}

/**
 * The most characters that a record stores for each kind of text. `steps` is the number of trace
 * steps.
 */
const limits = {
  line: 400,
  code: 600,
  call: 2000,
  value: 3500,
  message: 8000,
  output: maxOutputChars,
  steps: 1000,
} as const;

/** The seed for a suite that doesn't pin one. It's derived from the suite, so everyone gets the same. */
export function defaultSeed(suiteHash: string): number {
  return Number.parseInt(suiteHash.slice(0, 8), 16) & 0x7fffffff;
}

/**
 * Builds the record that is stored for a grading. It maps stack traces to the learner's source,
 * computes the points, and escapes and truncates all text that learner code could have influenced.
 */
export function createResultRecord(info: GradingInfo, outcome: GradingOutcome): ResultRecord {
  if ('problem' in outcome)
    return { ...createBaseRecord(info, ''), problem: sanitizeProblem(outcome.problem) };
  const base = createBaseRecord(info, outcome.submission.hash);
  if ('internalError' in outcome) {
    const { internalError: message, suiteStack } = outcome;
    if (suiteStack === undefined) return toErrorRecord(base, message);
    return toErrorRecord(base, withSuiteLine(message, suiteStack, info.suite.sourceMap), 'suite');
  }
  const { run, submission } = outcome;
  const mismatch = findTestListMismatch(run.tests, info.suite.tests);
  if (mismatch) return toErrorRecord(base, mismatch);
  const tests = resolveGroups(info.exercise.id, run.tests).map((test) =>
    toTestResult(test, submission, info.seed),
  );
  const status = getStatus(tests, run.problem);
  const at = submission.locate(run.problem?.stack ?? null);
  const groups = computeGroupPoints(info.exercise.points, isGraderFailure({ status }) ? [] : tests);
  return {
    ...base,
    status,
    problem: run.problem && sanitizeProblem({ ...run.problem, at, ...quoteAt(at, submission) }),
    ...(run.output && { output: escapeControlChars(run.output, limits.output) }),
    tests,
    boxesEnded: run.boxesEnded,
    points: groups.reduce((sum, { earned }) => sum + earned, 0),
    groups,
  };
}

/** Returns the fields that don't depend on the outcome, defaulting to a failed record. */
function createBaseRecord(info: GradingInfo, hash: string): ResultRecord {
  return {
    format: 'course/result/v1',
    exercise: info.exercise.id,
    submission: { file: escapeControlChars(info.file, limits.line), hash },
    suite: { hash: info.suite.hash },
    course: { version: courseVersion },
    sandbox: info.strength,
    seed: info.seed,
    status: 'failed',
    problem: null,
    typeErrors: null,
    points: 0,
    maxPoints: Object.values(info.exercise.points).reduce((sum, points) => sum + points, 0),
    groups: computeGroupPoints(info.exercise.points, []),
    durationMs: Math.round(info.durationMs),
    boxesEnded: 0,
    tests: [],
  };
}

function toErrorRecord(base: ResultRecord, message: string, kind = 'engine'): ResultRecord {
  return {
    ...base,
    status: 'error',
    problem: sanitizeProblem({ kind, message, at: null }),
  };
}

function sanitizeProblem({
  kind,
  message,
  at,
  code,
  output,
}: NonNullable<ResultRecord['problem']>) {
  return {
    kind,
    message: withSuggestedFix(escapeControlChars(message, limits.message), code),
    at: at && sanitizeLocation(at),
    ...(code && { code }),
    ...(output && { output: escapeControlChars(output, limits.output) }),
  };
}

function sanitizeLocation(location: SourceLocation): SourceLocation {
  return { ...location, file: escapeControlChars(location.file, limits.line) };
}

function toTestResult(test: RawTest, submission: LocatableSubmission, seed: number): TestResult {
  const at = submission.locate(test.stack);
  const quoted = quoteAt(at, submission);
  return {
    id: test.id,
    group: test.group,
    name: test.name,
    status: test.status,
    did: test.did.map((line) => escapeControlChars(line, limits.call)),
    ...(test.compared && { compared: escapeControlChars(test.compared, limits.line) }),
    expected: test.expected && escapeControlChars(test.expected, limits.value),
    received: test.received && escapeControlChars(test.received, limits.value),
    ...(test.differences && { differences: test.differences.map(sanitizeDifference) }),
    message: withSuggestedFix(escapeControlChars(test.message, limits.message), quoted.code),
    at: at && sanitizeLocation(at),
    ...quoted,
    ...findCallers(test, submission),
    output: escapeControlChars(test.output, limits.output),
    seed: test.random ? seed : null,
    ...(test.trace && { trace: sanitizeTrace(test.trace) }),
    ...(test.isRootCause && { isRootCause: true }),
    ...(test.advice && { advice: escapeControlChars(test.advice, limits.message) }),
  };
}

/**
 * Lists the callers for a timeout, a stack overflow or an error from a suite object, where the bug
 * is often in a caller.
 */
function findCallers(test: RawTest, submission: LocatableSubmission): { calledFrom?: number[] } {
  const isEndless = test.status === 'timed-out' || overflowPattern.test(test.message);
  if (!isEndless && !test.message.includes(', which threw ')) return {};
  const calledFrom = submission.listCallers?.(test.stack) ?? [];
  return calledFrom.length > 0 ? { calledFrom } : {};
}

/** Quotes the learner's source, because a location alone says little. */
function quoteAt(at: SourceLocation | null, submission: LocatableSubmission): { code?: string } {
  const code = at && submission.quote(at);
  return code ? { code: escapeControlChars(code, limits.code) } : {};
}

function sanitizeDifference({ at, expected, received }: Difference): Difference {
  return {
    at: escapeControlChars(at, limits.line),
    expected: expected && escapeControlChars(expected, limits.line),
    received: received && escapeControlChars(received, limits.line),
  };
}

/** Keeps the end of a long trace, because that is where things went wrong. */
function sanitizeTrace(steps: readonly string[]): string[] {
  const omitted = steps.length - limits.steps;
  const kept = steps.slice(-limits.steps).map((step) => escapeControlChars(step, limits.value));
  return omitted > 0 ? [`... ${omitted} earlier steps ...`, ...kept] : kept;
}

/**
 * Returns what is wrong with the tests that ran, or null. A verdict needs every test in the suite
 * exactly once, and no others.
 */
function findTestListMismatch(
  tests: readonly RawTest[],
  expected: readonly string[],
): string | null {
  const ids = tests.map(({ id }) => id);
  if (ids.length === 0) return 'the suite has no tests';
  const duplicate = ids.find((id, i) => ids.indexOf(id) !== i);
  if (duplicate) return `the suite defines the test "${duplicate}" twice`;
  const missing = expected.find((id) => !ids.includes(id));
  if (missing) return `the test "${missing}" didn't run`;
  const unexpected = ids.find((id) => !expected.includes(id));
  return unexpected ? `the test "${unexpected}" ran but isn't in the suite` : null;
}

function getStatus(
  tests: readonly TestResult[],
  problem: RawProblem | null,
): ResultRecord['status'] {
  if (problem?.kind === 'no-box') return 'not-gradable';
  if (problem?.kind === 'overloaded') return 'error';
  if (problem?.kind === 'timed-out' || tests.some(({ status }) => status === 'timed-out'))
    return 'timed-out';
  return !problem && tests.every(({ status }) => status === 'passed') ? 'passed' : 'failed';
}
