import { compileFunction } from 'node:vm';
import { expect, it } from 'vitest';
import { tellUnusable } from './tell-unusable.ts';

/** What is said when a suite reads `answer` in this way. */
function told(suite: string, answer: unknown): string {
  try {
    compileFunction(suite, ['answer'], { filename: 'suite.test.js' })(answer);
  } catch (error) {
    return tellUnusable(
      error as Error,
      { label: 'f', value: JSON.stringify(answer) ?? 'undefined' },
      suite,
    );
  }
  throw new Error('the suite could use it');
}

it('says what came and which field was missing in it', () => {
  expect(told('const x=1;return answer.killPod', undefined)).toBe(
    'f returned undefined, but the test needs an object with the field killPod.',
  );
  expect(told('return answer.metadata.name', { a: 1 })).toBe(
    'f returned {"a":1}, but the test needs an object with the field metadata.',
  );
});

it('says where a list was needed', () => {
  expect(told('return answer.map(String)', {})).toBe('f returned {}, but the test needs an array.');
  expect(told('return answer.length', undefined)).toMatch(/needs an array\.$/);
  expect(told('for(const each of answer);', 3)).toMatch(/needs an array\.$/);
  expect(told('return answer.kill.map(String)', {})).toMatch(/needs an array in the field kill\.$/);
  expect(told('return answer.kill.map(String)', { kill: 1 })).toMatch(
    /needs an array in the field kill\.$/,
  );
});

it('gives any other error as it is', () => {
  expect(tellUnusable(new RangeError('no such day'), undefined, '')).toBe(
    "Your code returned a value. The test couldn't use it: no such day.",
  );
});
