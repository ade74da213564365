import type { ResultRecord } from '../record.ts';

/** The fields needed to classify a test: its status, its calls and the received value. */
export interface TestOutcome {
  readonly status: 'passed' | 'failed' | 'timed-out' | 'not-run';
  readonly did: readonly string[];
  readonly received: string | null;
  readonly isRootCause?: boolean;
}

/**
 * `waiting`: nothing that is implemented fails, but some tests need a step that isn't implemented
 * yet.
 */
export type TestsState = 'passed' | 'waiting' | 'wrong';

/**
 * Matches a NotImplemented error in a record, whether thrown or caught by the suite and compared.
 * It doesn't match inside a quoted string.
 */
const notImplementedPattern = /(?<!["\w])NotImplemented: not implemented yet: (.+?)[ ,)\]}]*$/m;

/**
 * Returns the unimplemented stub step that a test ran into, such as `step 4: deleteRange`, or null
 * if the learner's own code decided the result.
 */
export function getAwaitedStep({ status, did, received }: TestOutcome): string | null {
  if (status !== 'failed') return null;
  const steps = [received ?? '', ...did].flatMap(
    (text) => notImplementedPattern.exec(text)?.[1] ?? [],
  );
  return steps[0] ?? null;
}

/**
 * Returns whether implemented code failed. A test that is waiting for a step, or didn't run, isn't
 * a failure.
 */
export function isFailure(test: TestOutcome): boolean {
  return test.status === 'timed-out' || (test.status === 'failed' && getAwaitedStep(test) === null);
}

/** Lists the failures in the order to fix them. Every view of a verdict leads with the first. */
export function listFailures<Test extends TestOutcome>(tests: readonly Test[]): Test[] {
  const rank = ({ isRootCause }: Test): number => (isRootCause ? 0 : 1);
  return tests.filter(isFailure).sort((a, b) => rank(a) - rank(b));
}

/** Returns whether there are tests and all of them passed. */
export function haveAllPassed(tests: readonly { readonly status: string }[]): boolean {
  return tests.length > 0 && tests.every(({ status }) => status === 'passed');
}

/** Returns the combined state of some tests, such as one group or the whole suite. */
export function getTestsState(tests: readonly TestOutcome[]): TestsState {
  if (haveAllPassed(tests)) return 'passed';
  return tests.some(isFailure) || !tests.some(getAwaitedStep) ? 'wrong' : 'waiting';
}

/**
 * Returns the lowest-numbered unimplemented step and the functions of it that tests ran into.
 * Returns null if no test is waiting.
 */
export function findNextStep(tests: readonly TestOutcome[]): string | null {
  const steps = [...new Set(tests.flatMap((test) => getAwaitedStep(test) ?? []))];
  const lowest = Math.min(...steps.map(parseStepNumber));
  const [first, ...others] = steps.filter((step) => parseStepNumber(step) === lowest);
  return first === undefined ? null : [first, ...others.map(parseStepName)].join(', ');
}

/** Returns 4 for `step 4: deleteRange`. */
function parseStepNumber(step: string): number {
  return Number(/\d+/.exec(step)?.[0] ?? Number.MAX_SAFE_INTEGER);
}

function parseStepName(step: string): string {
  return step.replace(/^[^:]*: /, '');
}

/**
 * Returns true if the grader or the machine failed, so the record says nothing about the learner's
 * work.
 */
export function isGraderFailure({ status }: Pick<ResultRecord, 'status'>): boolean {
  return status === 'error' || status === 'not-gradable';
}
