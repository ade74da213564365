import { expect, it } from 'vitest';
import { listChanges } from './list-changes.ts';

/** Lists the changes as `line: new text`, most promising first. */
const list = (code: string, stub = '') =>
  listChanges(code, stub)
    .sort((a, b) => b.score - a.score)
    .map(({ line, after }) => `${line}: ${after.trim()}`);

const streak = `class Streak {
  record(result, limit) {
    log(result);
    this.count = 0; // Otherwise the old streak carries over.
  }
  unrelated() {
    return 1;
  }
  /** Ends at the limit. */
  check(limit) {
    const isOver = this.count >= limit;
    return isOver;
  }
}`;

it('prefers an update that another line depends on, then a boundary, then a call', () => {
  expect(list(streak)).toEqual(['4: ', '11: const isOver = this.count > limit;', '3: ']);
});

it('shows the function and the one that reads the update, without comments', () => {
  const change = listChanges(streak, '').find(({ line }) => line === 4)!;
  expect(change.excerpt().map((line) => line?.number)).toEqual([
    2,
    3,
    4,
    5,
    undefined,
    10,
    11,
    12,
    13,
  ]);
  expect(change.excerpt()[2]!.text).toBe('    this.count = 0;');
  expect(change.apply()).toBe(streak.replace('this.count = 0;', ''));
});

it("shows a long function's header and the lines around the change", () => {
  const padding = 'const a = 1;\n'.repeat(100);
  const [change] = listChanges(`function f() {\n${padding}total += 1;\n${padding}}`, '');
  const numbers = change!.excerpt().map((line) => line?.number);
  expect([...numbers.slice(0, 3), numbers.at(-1)]).toEqual([1, undefined, 80, 124]);
});

it('finds the same changes in a file with Windows line endings', () => {
  expect(list(streak.replaceAll('\n', '\r\n'))).toEqual(list(streak));
});

it('drops either half of a condition, but not a check for a missing value', () => {
  const wrap = (condition: string) => `function f() {\nconst ok = ${condition};\nreturn ok;\n}`;
  expect(list(wrap('a && b'))).toEqual(['2: const ok = b;', '2: const ok = a;']);
  expect(list(wrap('a && a.b'))).toEqual(['2: const ok = a;']);
});

it.each([
  ['an equality', 'function f() {\nconst same = a === b;\nreturn same;\n}'],
  ['a guard that throws', 'function f() {\nif (a < b) {\nthrow error;\n}\nreturn a;\n}'],
  ['a one-statement function', 'function f() {\nreturn a < b;\n}'],
  ['a line with a message', "function f() {\nproblems.push('too many Pods');\nreturn a;\n}"],
  ['the steps of a loop', 'function f() {\nwhile (i < n) {\ni += 1;\n}\nreturn i;\n}'],
])('leaves %s alone', (_, code) => {
  expect(list(code)).toEqual([]);
});

it("leaves the stub's code alone, even if it was reformatted or comes from another version", () => {
  const stub = 'function given() {\n  a = 1;\n}\nfunction f() {\n  b = c;\n  // TODO\n}';
  const code = 'function given() {\n\ta = 2\n\tz = 2\n}\nfunction f() {\n\tb=c\n\td=e\n}';
  expect(list(code, stub)).toEqual(['7: ']);
});
