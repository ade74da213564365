import { requireAwait } from '../require-await.ts';
import { mayRead, rejectFeature } from '../runner/unsupported-features.ts';

/**
 * Wraps the result of `expect()` to catch an unknown matcher, and a `resolves` or `rejects` that
 * isn't awaited. What a matcher returns isn't wrapped, because a callback may hand it to the
 * learner's code, which must not be able to raise a suite error.
 */
export function guardAssertion(assertion: object, awaits?: 'resolves' | 'rejects'): object {
  return new Proxy(assertion, {
    get: (target, key) => {
      if (!mayRead(target, key)) rejectFeature(`expect().${String(key)}`);
      const member = Reflect.get(target, key);
      if (key === 'not') return guardAssertion(member, awaits);
      if (key === 'resolves' || key === 'rejects') return guardAssertion(member, key);
      if (typeof key !== 'string' || !/^to[A-Z]/.test(key)) return member;
      return (...args: unknown[]) => {
        const result = Reflect.apply(member, target, args);
        return awaits ? trackPromise(`expect().${awaits}`, result as Promise<void>) : result;
      };
    },
  });
}

function trackPromise(name: string, promise: Promise<void>): Promise<void> {
  // If the suite ignores the promise, that's its mistake whether or not the assertion holds.
  promise.catch(() => {});
  return requireAwait(name, 'assertion', () => promise);
}
