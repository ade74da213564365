/**
 * A generator that works like an async function: it yields a value or a promise where it would
 * `await`, and resumes with the result.
 */
export type Coroutine<Result> = Generator<unknown, Result, unknown>;

type WaitFor = (promise: PromiseLike<unknown>) => PromiseLike<unknown>;

/**
 * Runs a coroutine. It stays synchronous until a promise is yielded, so most suites never wait for
 * one. Each promise passes through `waitFor`.
 */
export function runCoroutine<Result>(
  coroutine: Coroutine<Result>,
  waitFor: WaitFor = (promise) => promise,
): Result | Promise<Result> {
  let step = coroutine.next();
  while (!step.done) {
    if (isPromise(step.value)) return continueAsync(coroutine, step.value, waitFor);
    step = coroutine.next(step.value);
  }
  return step.value;
}

async function continueAsync<Result>(
  coroutine: Coroutine<Result>,
  first: PromiseLike<unknown>,
  waitFor: WaitFor,
): Promise<Result> {
  let step = await resumeAfter(coroutine, waitFor(first));
  while (!step.done)
    step = isPromise(step.value)
      ? await resumeAfter(coroutine, waitFor(step.value))
      : coroutine.next(step.value);
  return step.value;
}

async function resumeAfter<Result>(
  coroutine: Coroutine<Result>,
  promise: PromiseLike<unknown>,
): Promise<IteratorResult<unknown, Result>> {
  let value: unknown;
  try {
    value = await promise;
  } catch (error) {
    return coroutine.throw(error);
  }
  return coroutine.next(value);
}

function isPromise(value: unknown): value is PromiseLike<unknown> {
  return (
    typeof value === 'object' &&
    value !== null &&
    typeof (value as PromiseLike<unknown>).then === 'function'
  );
}
