import type { Exercise } from '../../exercises/index.ts';
import { resolveGroups } from '../../exercises/index.ts';
import { makeVisible } from '../../text/index.ts';
import { courseVersion } from '../course-version.ts';
import type { RawProblem, RawRun, RawTest } from '../engine/thread/raw-run.ts';
import { blameOldNode } from './newer-node.ts';
import type { Difference, Place, ResultRecord, TestResult } from './record.ts';
import { earnPoints } from './rules/group-points.ts';

/** What is known of a grading before it runs. */
export interface GradingFacts {
  readonly exercise: Exercise;
  readonly file: string;
  readonly suite: {
    readonly hash: string;
    /** The ids that a verdict needs, each once. */
    readonly tests: readonly string[];
  };
  readonly seed: number;
  readonly strength: ResultRecord['sandbox'];
  readonly durationMs: number;
}

/** How it ended: tests ran, our engine broke, or the file could not even be read. */
export type GradingOutcome =
  | { readonly run: RawRun; readonly submission: PlacedSubmission }
  | { readonly broke: string; readonly submission: PlacedSubmission }
  | {
      readonly problem: {
        readonly kind: string;
        readonly message: string;
        readonly at: Place | null;
      };
    };

interface PlacedSubmission {
  listCallers?(stack: string | null): number[];
  readonly hash: string;
  locate(stack: string | null): Place | null;
  quote(place: Place): string;
  listCode(): readonly string[];
}

/** Characters that a record keeps of one text. */
const cap = {
  line: 400,
  code: 600,
  call: 2000,
  value: 3500,
  message: 8000,
  output: 8192,
  steps: 1000,
} as const;

/** The seed for a suite that doesn't pin one. It's derived from the suite, so everyone gets the same. */
export function defaultSeed(suiteHash: string): number {
  return Number.parseInt(suiteHash.slice(0, 8), 16) & 0x7fffffff;
}

/** Makes the result record. */
export function recordOf(facts: GradingFacts, outcome: GradingOutcome): ResultRecord {
  if ('problem' in outcome) return { ...baseOf(facts, ''), problem: problemOf(outcome.problem) };
  const base = baseOf(facts, outcome.submission.hash);
  if ('broke' in outcome) return turnIntoError(base, outcome.broke);
  const { run, submission } = outcome;
  const unlike = findDifference(run.tests, facts.suite.tests);
  if (unlike) return turnIntoError(base, unlike);
  const tests = resolveGroups(facts.exercise.id, run.tests).map((test) =>
    testOf(test, submission, facts.seed),
  );
  const status = statusOf(tests, run.problem);
  const at = submission.locate(run.problem?.stack ?? null);
  const groups = earnPoints(facts.exercise.points, isOurs(status) ? [] : tests);
  const record = {
    ...base,
    status,
    problem: run.problem && problemOf({ ...run.problem, at, ...quoteAt(at, submission) }),
    tests,
    boxesEnded: run.boxesEnded,
    points: groups.reduce((sum, { earned }) => sum + earned, 0),
    groups,
  };
  return blameOldNode(record, submission.listCode());
}

/** The fields that do not depend on how it ended; as they stand, a failure. */
function baseOf(facts: GradingFacts, hash: string): ResultRecord {
  return {
    format: 'course/result/v1',
    exercise: facts.exercise.id,
    submission: { file: makeVisible(facts.file, cap.line), hash },
    suite: { hash: facts.suite.hash },
    course: { version: courseVersion },
    sandbox: facts.strength,
    seed: facts.seed,
    status: 'failed',
    problem: null,
    typeErrors: null,
    points: 0,
    maxPoints: Object.values(facts.exercise.points).reduce((sum, points) => sum + points, 0),
    groups: earnPoints(facts.exercise.points, []),
    durationMs: Math.round(facts.durationMs),
    boxesEnded: 0,
    tests: [],
  };
}

function turnIntoError(base: ResultRecord, message: string): ResultRecord {
  return { ...base, status: 'error', problem: problemOf({ kind: 'engine', message, at: null }) };
}

function problemOf({ kind, message, at, code, output }: NonNullable<ResultRecord['problem']>) {
  return {
    kind,
    message: makeVisible(message, cap.message),
    at: at && placeOf(at),
    ...(code && { code }),
    ...(output && { output: makeVisible(output, cap.output) }),
  };
}

function placeOf(place: Place): Place {
  return { ...place, file: makeVisible(place.file, cap.line) };
}

function testOf(test: RawTest, submission: PlacedSubmission, seed: number): TestResult {
  const at = submission.locate(test.stack);
  return {
    id: test.id,
    group: test.group,
    name: test.name,
    status: test.status,
    did: test.did.map((line) => makeVisible(line, cap.call)),
    expected: test.expected && makeVisible(test.expected, cap.value),
    received: test.received && makeVisible(test.received, cap.value),
    ...(test.differences && { differences: test.differences.map(differenceOf) }),
    message: makeVisible(test.message, cap.message),
    at: at && placeOf(at),
    ...quoteAt(at, submission),
    ...findCallers(test, submission),
    output: makeVisible(test.output, cap.output),
    seed: test.random ? seed : null,
    ...(test.trace && { trace: traceOf(test.trace) }),
    ...(test.advice && { advice: makeVisible(test.advice, cap.message) }),
  };
}

/** Time runs out, and an object of the suite's throws, in whatever helper is running: the mistake is often in a caller. */
function findCallers(test: RawTest, submission: PlacedSubmission): { calledFrom?: number[] } {
  if (test.status !== 'timed-out' && !test.message.includes(', which threw ')) return {};
  const calledFrom = submission.listCallers?.(test.stack) ?? [];
  return calledFrom.length > 0 ? { calledFrom } : {};
}

/** The learner's own line, without which a place says little. */
function quoteAt(at: Place | null, submission: PlacedSubmission): { code?: string } {
  const code = at && submission.quote(at);
  return code ? { code: makeVisible(code, cap.code) } : {};
}

function differenceOf({ at, expected, received }: Difference): Difference {
  return {
    at: makeVisible(at, cap.line),
    expected: expected && makeVisible(expected, cap.line),
    received: received && makeVisible(received, cap.line),
  };
}

/** The end is where it went wrong: of a long trace that is kept. */
function traceOf(steps: readonly string[]): string[] {
  const left = steps.length - cap.steps;
  const kept = steps.slice(-cap.steps).map((step) => makeVisible(step, cap.value));
  return left > 0 ? [`... ${left} earlier steps ...`, ...kept] : kept;
}

/** What is wrong with the list of tests that ran: a verdict needs every test of the suite, each once, and nothing else. */
function findDifference(tests: readonly RawTest[], expected: readonly string[]): string | null {
  const ids = tests.map(({ id }) => id);
  if (ids.length === 0) return 'the suite has no tests';
  const doubled = ids.find((id, i) => ids.indexOf(id) !== i);
  if (doubled) return `the suite defines the test "${doubled}" twice`;
  const missing = expected.find((id) => !ids.includes(id));
  if (missing) return `the test "${missing}" didn't run`;
  const unexpected = ids.find((id) => !expected.includes(id));
  return unexpected ? `the test "${unexpected}" ran but isn't in the suite` : null;
}

function statusOf(
  tests: readonly TestResult[],
  problem: RawProblem | null,
): ResultRecord['status'] {
  if (problem?.kind === 'no-box') return 'not-gradable';
  if (problem?.kind === 'overloaded') return 'error';
  if (problem?.kind === 'timed-out' || tests.some(({ status }) => status === 'timed-out'))
    return 'timed-out';
  return !problem && tests.every(({ status }) => status === 'passed') ? 'passed' : 'failed';
}

/** True for a status that says nothing of the learner's work. */
function isOurs(status: ResultRecord['status']): boolean {
  return status === 'error' || status === 'not-gradable';
}
