import { expect, it } from 'vitest';
import { countStudentLines, findStudentLines } from './student-lines.ts';

const stub = ['function f() {', '  todo();', '}'];

it('attributes new and changed lines to the student, but not reindented ones', () => {
  const code = ['\tfunction f() {', '  if (a) {', '  }', '}', 'f();'];
  expect(findStudentLines(stub, code)).toEqual([false, true, true, false, true]);
});

it('returns a flag for every line of a huge file', () => {
  expect(findStudentLines(stub, Array(50_000).fill('x'))).toHaveLength(50_000);
});

it("counts a student's lines, but not blank ones or the stub's after a formatter changed them", () => {
  const before = "import { a, b } from 'kit';\n\nfunction f(x: X, y: Y) {\n  todo();\n}\n";
  const formatted =
    'import {\r\n\ta,\r\n\tb,\r\n} from "kit"\r\n\r\nfunction f(\r\n\tx: X,\r\n\ty: Y,\r\n) {\r\n\ttodo()\r\n}\r\n';
  expect(countStudentLines(before, formatted)).toBe(0);
  expect(countStudentLines(before, formatted.replace('todo()', 'a(x)\n\n\treturn b(y)'))).toBe(2);
});
