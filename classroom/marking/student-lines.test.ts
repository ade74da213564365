import { expect, it } from 'vitest';
import { findStudentLines } from './student-lines.ts';

const stub = ['function f() {', '  todo();', '}'];

it('attributes new and changed lines to the student, but not reindented ones', () => {
  const code = ['\tfunction f() {', '  if (a) {', '  }', '}', 'f();'];
  expect(findStudentLines(stub, code)).toEqual([false, true, true, false, true]);
});

it('returns a flag for every line of a huge file', () => {
  expect(findStudentLines(stub, Array(50_000).fill('x'))).toHaveLength(50_000);
});
