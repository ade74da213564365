import { PropertyFailure, remarkOn } from '../../verdict/remark.ts';
import { takeAttached, takeSeedAsked } from '../tools/suite-tools.ts';
import { failingOf } from './failing.ts';
import type { RawTest } from './raw-run.ts';
import { takeReplay } from './replay.ts';
import type { Test } from './runner/group.ts';
import type { SuiteOrder } from './suite-order.ts';

/** What is told of a failure, whichever tests it is the failure of. */
type ToldFailure = Omit<RawTest, 'id' | 'group' | 'name'>;

export function describeNotRun({ id, group, name }: Test): RawTest {
  const nothing = { did: [], expected: null, received: null, message: '', stack: null };
  return { id, group, name, status: 'not-run', ...nothing, output: '', random: false };
}

/** `printed` is what the learner's code printed in it. */
export function describePass(test: Test, printed: string): RawTest {
  const { advice } = takeAttached();
  return { ...describeNotRun(test), status: 'passed', output: printed, ...(advice && { advice }) };
}

/** Tells of a failure right after it happened: with what the session saw since the test began, and what the test attached. */
export function describeFailure(
  error: unknown,
  { session, suite, trace }: Pick<SuiteOrder, 'session' | 'suite' | 'trace'>,
): ToldFailure {
  const cause = error instanceof PropertyFailure ? error.cause : error;
  const stack = session.stackOf(cause) ?? null;
  const attached = takeAttached();
  const fromLearner = stack !== null;
  const remark = remarkOn(error, {
    fromLearner,
    thrower: fromLearner ? session.log.findThrower(cause as Error) : undefined,
    answer: session.log.readLastAnswer(),
    suite: suite.code,
    sawPromise: session.sawPromise,
  });
  const story = storyOf(error);
  return {
    status: remark.timedOut ? 'timed-out' : 'failed',
    did:
      story === null
        ? (askAttached(attached.calls) ?? session.log.read(failingOf(cause, remark.differences)))
        : story.split('\n'),
    expected: remark.expected,
    received: remark.received,
    ...(remark.differences && { differences: remark.differences }),
    message: remark.message,
    stack: stack ?? session.stackOf((cause as Error | undefined)?.cause) ?? null,
    output: session.printed,
    random: takeSeedAsked() || error instanceof PropertyFailure,
    replay: error instanceof PropertyFailure ? takeReplay() : null,
    ...(trace && {
      trace: askAttached(attached.trace) ?? story?.split('\n') ?? session.log.readAll(),
    }),
  };
}

/** What a test has attached, if it can be told: it may ask a part that is gone. */
function askAttached(
  attached: (() => readonly string[]) | undefined,
): readonly string[] | undefined {
  try {
    return attached?.();
  } catch {
    return undefined;
  }
}

/** Where the smallest input that breaks a property has words of its own, they are told in place of its calls. */
function storyOf(error: unknown): string | null {
  return error instanceof PropertyFailure ? error.story : null;
}
