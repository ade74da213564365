// fast-check, `resolves` and `rejects` report a failure through a promise, so a test that doesn't
// await it would pass whatever the learner's code does. We treat that as a bug in the suite.
import { SuiteError } from './suite-error.ts';

/** A call that hasn't finished. */
interface PendingCall {
  readonly name: string;
  /** An assertion's promise only decides the test, whereas the test needs the data of a sample. */
  readonly kind: 'assertion' | 'data';
  /** Its stack leads to the call. */
  readonly origin: Error;
  /** Set once the call is awaited. */
  started?: Promise<unknown>;
}

const pending = new Set<PendingCall>();

/**
 * Returns a promise that `takePendingCalls` reports until it has been awaited to its end. `run` only
 * starts then, so a forgotten call can't leave an unhandled rejection or run into the next test.
 */
export function requireAwait<Result>(
  name: string,
  kind: PendingCall['kind'],
  run: () => Promise<Result>,
): Promise<Result> {
  const call: PendingCall = { name, kind, origin: new Error() };
  pending.add(call);
  const then: Promise<unknown>['then'] = (onResolved, onRejected) => {
    call.started ??= run().finally(() => pending.delete(call));
    return call.started.then(onResolved, onRejected);
  };
  // The inherited `catch` and `finally` call `then`.
  // biome-ignore lint/suspicious/noThenProperty: `await` doesn't call `then` on a real promise
  return Object.create(Promise.prototype, { then: { value: then } });
}

/** Returns the calls that haven't finished, and forgets them. */
export function takePendingCalls(): PendingCall[] {
  const calls = [...pending];
  pending.clear();
  return calls;
}

/**
 * Returns the error for the first call that the suite forgot to await. A test that has failed may
 * not have reached its `await`, so its assertions don't count.
 */
export function findUnawaited(
  calls: readonly PendingCall[],
  place: string,
  hasFailed: boolean,
): SuiteError | undefined {
  const call = calls.find(({ kind, started }) => !hasFailed || (kind === 'data' && !started));
  return call && new SuiteError(describeUnawaited(call.name, place), call.origin.stack);
}

/** `name` is a call such as `fc.assert()`, and `place` is the test that made it, if that's known. */
export function describeUnawaited(name: string, place?: string): string {
  return `the suite doesn't await ${name}${place ? ` in or before ${place}` : ''}. Add "await" before the call and before any helper that makes it, and make the test async`;
}
