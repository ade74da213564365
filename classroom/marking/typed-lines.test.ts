import { expect, it } from 'vitest';
import { markTypedLines } from './typed-lines.ts';

const stub = ['function f() {', '  todo();', '}'];

it('gives the learner the lines that are new or changed, but not those that are only indented', () => {
  const code = ['\tfunction f() {', '  if (a) {', '  }', '}', 'f();'];
  expect(markTypedLines(stub, code)).toEqual([false, true, true, false, true]);
});

it('has an answer for each line of a huge file', () => {
  expect(markTypedLines(stub, Array(50_000).fill('x'))).toHaveLength(50_000);
});
