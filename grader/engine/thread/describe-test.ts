import { describeRandomInput, explainError, PropertyFailure } from '../../verdict/explain-error.ts';
import { getSubject } from '../../verdict/matchers.ts';
import { readSourceBefore } from '../../verdict/unusable-result.ts';
import { takeAttached, takeSeedAsked } from '../tools/suite-tools.ts';
import { getFailureFocus } from './failure-focus.ts';
import { nameCompared } from './name-compared.ts';
import type { RawTest } from './raw-run.ts';
import { getLastReplay } from './replay.ts';
import type { Test } from './runner/group.ts';
import type { SuiteRunOptions } from './suite-run-options.ts';

/**
 * The details of a failure, without the test's identity. A failing hook shares them among several
 * tests.
 */
type FailureDetails = Omit<RawTest, 'id' | 'group' | 'name'>;

export function describeNotRun({ id, group, name }: Omit<Test, 'run'>): RawTest {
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
  testName: string,
  { session, suite, trace }: Pick<SuiteRunOptions, 'session' | 'suite' | 'trace'>,
): FailureDetails {
  const cause = error instanceof PropertyFailure ? error.cause : error;
  const stack = session.stackOf(cause) ?? null;
  const attached = takeAttached();
  const fromLearner = stack !== null;
  const explanation = explainError(cause, {
    fromLearner,
    thrower: fromLearner ? session.log.findThrower(cause as Error) : undefined,
    get lastResult() {
      return session.log.readLastResult();
    },
    suite: suite.code,
    sawPromise: session.sawPromise,
  });
  const counterexample = getCounterexampleText(error);
  const focus = getFailureFocus(cause, explanation, testName);
  // An attachment may call the learner's code, so the log is read first.
  const calls = session.log.expandCalls(focus);
  const described = counterexample?.split('\n') ?? readAttachment(attached.calls);
  const readSource = () => readSourceBefore((cause as Error).stack, suite.code);
  const subject = fromLearner ? undefined : getSubject(cause);
  const compared =
    explanation.compared ?? (subject && nameCompared(subject.value, calls, readSource, described));
  const showsInput =
    described !== undefined || (calls.length > 0 && !calls.some(({ batch }) => batch));
  const inputNote = error instanceof PropertyFailure && describeRandomInput(error, showsInput);
  return {
    status: explanation.timedOut ? 'timed-out' : 'failed',
    did: described ?? session.log.read(focus, calls),
    ...(compared && { compared }),
    expected: explanation.expected,
    received: explanation.received,
    ...(explanation.differences && { differences: explanation.differences }),
    message: [explanation.message, inputNote].filter(Boolean).join('\n'),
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
