import { expect, it } from 'vitest';
import { type Coroutine, runCoroutine } from './coroutine.ts';

function* add(a: unknown, b: unknown): Coroutine<number> {
  return Number(yield a) + Number(yield b);
}

it('returns synchronously if no promise is yielded', () => {
  expect(runCoroutine(add(1, 2))).toBe(3);
});

it('resumes with the value of a yielded promise', async () => {
  expect(await runCoroutine(add(Promise.resolve(1), 2))).toBe(3);
  expect(await runCoroutine(add(1, Promise.resolve(2)))).toBe(3);
});

it('throws a rejection at the point where the promise was yielded', async () => {
  function* catchRejection(): Coroutine<unknown> {
    try {
      return yield Promise.reject('refused');
    } catch (error) {
      return `caught ${error}`;
    }
  }
  expect(await runCoroutine(catchRejection())).toBe('caught refused');
});
