// fast-check reports a failure through a promise, so a test that doesn't await it would pass
// whatever the learner's code does. We treat that as a bug in the suite.

const pending = new Set<{ readonly name: string }>();

/**
 * Wraps an async function so that `takeUnawaited` can report calls to it. A call only starts once
 * it's awaited, so a forgotten one can't leave an unhandled rejection or run into the next test.
 */
export function requireAwait<Args extends unknown[], Result>(
  name: string,
  run: (...args: Args) => Promise<Result>,
): (...args: Args) => Promise<Result> {
  return (...args) => {
    const call = { name };
    pending.add(call);
    let started: Promise<Result> | undefined;
    const then: Promise<Result>['then'] = (onResolved, onRejected) => {
      started ??= run(...args).finally(() => pending.delete(call));
      return started.then(onResolved, onRejected);
    };
    // The inherited `catch` and `finally` call `then`.
    // biome-ignore lint/suspicious/noThenProperty: `await` doesn't call `then` on a real promise
    return Object.create(Promise.prototype, { then: { value: then } });
  };
}

/** Returns the function name of the first call that hasn't finished, and forgets all such calls. */
export function takeUnawaited(): string | undefined {
  const [first] = pending;
  pending.clear();
  return first?.name;
}
