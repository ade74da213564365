import { explainError, PropertyFailure } from '../../verdict/explain-error.ts';
import { takeAttached, takeSeedAsked } from '../tools/suite-tools.ts';
import { getFailureFocus } from './failure-focus.ts';
import type { RawTest } from './raw-run.ts';
import { getLastReplay } from './replay.ts';
import type { Test } from './runner/group.ts';
import type { SuiteRunOptions } from './suite-run-options.ts';

/**
 * The details of a failure, without the test's identity. A failing hook shares them among several
 * tests.
 */
type FailureDetails = Omit<RawTest, 'id' | 'group' | 'name'>;

export function describeNotRun({ id, group, name }: Test): RawTest {
  const emptyDetails = { did: [], expected: null, received: null, message: '', stack: null };
  return { id, group, name, status: 'not-run', ...emptyDetails, output: '', random: false };
}

/**
 * Builds the result of a passed test. `printed` is the learner's console output during the test.
 */
export function describePass(test: Test, printed: string): RawTest {
  const { advice } = takeAttached();
  return { ...describeNotRun(test), status: 'passed', output: printed, ...(advice && { advice }) };
}

/**
 * Describes a failure, using what the session logged since the test started and what the test
 * attached. Call it right after the failure.
 */
export function describeFailure(
  error: unknown,
  { session, suite, trace }: Pick<SuiteRunOptions, 'session' | 'suite' | 'trace'>,
): FailureDetails {
  const cause = error instanceof PropertyFailure ? error.cause : error;
  const stack = session.stackOf(cause) ?? null;
  const attached = takeAttached();
  const fromLearner = stack !== null;
  const explanation = explainError(error, {
    fromLearner,
    thrower: fromLearner ? session.log.findThrower(cause as Error) : undefined,
    lastResult: session.log.readLastResult(),
    suite: suite.code,
    sawPromise: session.sawPromise,
  });
  const counterexample = getCounterexampleText(error);
  return {
    status: explanation.timedOut ? 'timed-out' : 'failed',
    did:
      counterexample === null
        ? (readAttachment(attached.calls) ??
          session.log.read(getFailureFocus(cause, explanation.differences)))
        : counterexample.split('\n'),
    ...(explanation.compared && { compared: explanation.compared }),
    expected: explanation.expected,
    received: explanation.received,
    ...(explanation.differences && { differences: explanation.differences }),
    message: explanation.message,
    stack: stack ?? session.stackOf((cause as Error | undefined)?.cause) ?? null,
    output: session.printed,
    random: takeSeedAsked() || error instanceof PropertyFailure,
    replay: error instanceof PropertyFailure ? getLastReplay() : null,
    ...(trace && {
      trace: readAttachment(attached.trace) ?? counterexample?.split('\n') ?? session.log.readAll(),
    }),
  };
}

/**
 * Evaluates a test's attachment. Returns undefined if it throws, which happens if it calls into a
 * sandbox that is gone.
 */
function readAttachment(
  attached: (() => readonly string[]) | undefined,
): readonly string[] | undefined {
  try {
    return attached?.();
  } catch {
    return undefined;
  }
}

/**
 * Returns the custom description of a property's minimal counterexample, if any. It is shown
 * instead of the calls.
 */
function getCounterexampleText(error: unknown): string | null {
  return error instanceof PropertyFailure ? error.description : null;
}
