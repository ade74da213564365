import { compileFunction } from 'node:vm';
import { expect, it } from 'vitest';
import { describeUnusableResult } from './unusable-result.ts';

/** Runs `suite` against a result and describes the error that it throws. */
function describeError(suite: string, result: unknown): string {
  try {
    compileFunction(suite, ['answer'], { filename: 'suite.test.js' })(result);
  } catch (error) {
    return describeUnusableResult(
      error as Error,
      { label: 'f', value: JSON.stringify(result) ?? 'undefined' },
      suite,
    );
  }
  throw new Error('the suite could use it');
}

it('names the result and the field that it lacks', () => {
  expect(describeError('const x=1;return answer.killPod', undefined)).toBe(
    'f returned undefined, but the test needs an object with the field killPod.',
  );
  expect(describeError('return answer.metadata.name', { a: 1 })).toBe(
    'f returned {"a":1}, but the test needs an object with the field metadata.',
  );
});

it('reports where an array was needed', () => {
  expect(describeError('return answer.map(String)', {})).toBe(
    'f returned {}, but the test needs an array.',
  );
  expect(describeError('return answer.length', undefined)).toMatch(/needs an array\.$/);
  expect(describeError('for(const each of answer);', 3)).toMatch(/needs an array\.$/);
  expect(describeError('return answer.kill.map(String)', {})).toMatch(
    /needs an array in the field kill\.$/,
  );
  expect(describeError('return answer.kill.map(String)', { kill: 1 })).toMatch(
    /needs an array in the field kill\.$/,
  );
});

it("passes any other error's message through", () => {
  expect(describeUnusableResult(new RangeError('no such day'), undefined, '')).toBe(
    "Your code returned a value. The test couldn't use it: no such day.",
  );
});
