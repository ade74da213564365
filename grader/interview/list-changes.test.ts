import { expect, it } from 'vitest';
import { listChanges } from './list-changes.ts';

/** Lists the changes as `type line: text`, most promising first. */
const list = (code: string, stub = '') =>
  listChanges(code, stub)
    .sort((a, b) => b.score - a.score)
    .map(({ edit }) => `${edit.type} ${edit.line}${'text' in edit ? `: ${edit.text.trim()}` : ''}`);
const inFunction = (...lines: string[]) => ['function f() {', ...lines, '}'].join('\n');
const applyAll = (type: string, code: string) =>
  listChanges(code, '').flatMap((change) => (change.edit.type === type ? change.apply() : []));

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

it('prefers lines that say little about their purpose, and conditions least', () => {
  const code = inFunction(
    'if (cpu > limit) {',
    'evictLowestPriorityPod(node);',
    'count = 0;',
    'return;',
    '}',
  );
  expect(list(code)).toEqual([
    'delete 5',
    'delete 4',
    'delete 3',
    'replace 2: if (cpu >= limit) {',
  ]);
});

it("prefers a line that the file has twice, since the line alone doesn't say which one is meant", () => {
  const code = inFunction('if (a) term = 0;', 'if (b) vote = 0;') + inFunction('if (b) vote = 0;');
  expect(list(code)).toEqual(['delete 3', 'delete 5', 'delete 2']);
});

it("skips a function's last two or three statements", () => {
  const code = inFunction('a();', 'b();', 'c();', 'd();', 'e();', 'return all;');
  expect(list(code).filter((change) => change.startsWith('insert'))).toEqual([
    'insert 3: return all;',
    'insert 4: return all;',
  ]);
});

it('prefers cutting a search short to cutting a plain loop short', () => {
  const loop = (body: string) => `for (const a of all) {\n${body}\n}`;
  const changes = list(inFunction(loop('sum += a;'), loop('if (a) return a;')));
  expect(changes.slice(0, 2)).toEqual(['insert 6: break;', 'insert 3: break;']);
});

it('leaves a loop early, from a branch or from the end of its body', () => {
  const loop = ['for (const a of all) {', '  if (a) {', '    x();', '  }', '  y();', '}'];
  expect(applyAll('insert', inFunction(...loop))).toEqual([
    inFunction(...loop.toSpliced(3, 0, '    break;')),
    inFunction(...loop.toSpliced(3, 0, '    continue;')),
    inFunction(...loop.toSpliced(5, 0, '  break;')),
  ]);
});

it.each([
  ['nothing', ['y();'], ['insert 3: return;']],
  ['a variable', ['y();', 'return all;'], ['insert 3: return all;']],
  ["a variable that isn't declared yet", ['const b = y();', 'return b;'], []],
  ['right away', ['return all;'], []],
])('adds only valid early returns to a function that returns %s', (_, rest, expected) => {
  const changes = list(inFunction('if (a) {', 'x();', '}', ...rest));
  expect(changes.filter((change) => change.startsWith('insert'))).toEqual(expected);
});

it('swaps break and continue in a loop, but not in a switch', () => {
  const loop = (body: string) => inFunction('for (const a of all) {', body, '}');
  expect(applyAll('replace', loop('if (a) continue;'))).toEqual([loop('if (a) break;')]);
  expect(applyAll('replace', loop('if (a) break;'))).toEqual([loop('if (a) continue;')]);
  expect(applyAll('replace', loop('switch (a) {\ncase 1:\nbreak;\n}'))).toEqual([]);
});

it('moves a statement above a guard, unless it needs a variable from below that guard', () => {
  const [guard, declaration] = ['if (a) {\nreturn;\n}', 'const b = 1;'];
  expect(applyAll('move', inFunction(guard, declaration, 'x();', 'y(b);', 'y({ b });'))).toEqual([
    inFunction('x();', guard, declaration, 'y(b);', 'y({ b });'),
  ]);
});

it('reorders two guards only if they exit differently', () => {
  const [a, b, c] = ['if (a) return 1;', 'if (b) return 1;', 'if (c) return 2;'];
  expect(applyAll('move', inFunction(a, b, c))).toEqual([inFunction(a, c, b)]);
});

it("doesn't add or move lines where statements share a line", () => {
  const code = inFunction('if (a) return; x();', 'for (const a of all) { y(); }');
  expect([...applyAll('insert', code), ...applyAll('move', code)]).toEqual([]);
});

it('shows the whole loop that a change ends, however long it is', () => {
  const code = inFunction('for (const a of all) {', ...Array(100).fill('x();'), '}');
  const change = listChanges(code, '').findLast(({ edit }) => edit.type === 'insert')!;
  expect(change.excerpt().map((line) => line?.text)).toEqual(code.split('\n'));
});

it('shows the function and the one that reads the update, without comments', () => {
  const change = listChanges(streak, '').find(({ edit }) => edit.line === 4)!;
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
  expect(change.apply()).toBe(streak.replace(/.*this.count = 0;.*\n/, ''));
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
  expect(list(wrap('a && b'))).toEqual(['replace 2: const ok = b;', 'replace 2: const ok = a;']);
  expect(list(wrap('a && a.b'))).toEqual(['replace 2: const ok = a;']);
});

it.each([
  ['an equality', 'function f() {\nconst same = a === b;\nreturn same;\n}'],
  ['a guard that throws', 'function f() {\nif (a < b) {\nthrow error;\n}\nreturn a;\n}'],
  ['a one-statement function', 'function f() {\nreturn a < b;\n}'],
  ['a line with a message', "function f() {\nproblems.push('too many Pods');\nreturn a;\n}"],
])('leaves %s alone', (_, code) => {
  expect(list(code)).toEqual([]);
});

it('keeps the steps that a loop needs to end', () => {
  expect(list(inFunction('while (i < n) {', 'i += 1;', '}'))).toEqual(['insert 3: break;']);
});

it("leaves the stub's code alone, even if it was reformatted or comes from another version", () => {
  const stub = 'function given() {\n  a = 1;\n}\nfunction f() {\n  b = c;\n  // TODO\n}';
  const code = 'function given() {\n\ta = 2\n\tz = 2\n}\nfunction f() {\n\tb=c\n\td=e\n}';
  expect(list(code, stub)).toEqual(['delete 7']);
});

it("asks about a student's exit even if the stub has the same line elsewhere", () => {
  const given = 'for (const a of all) {\nif (a) {\nreturn false;\n}\n}';
  const code = inFunction(given, 'if (b) {', 'return false;', '}');
  expect(list(code, inFunction(given, '// TODO'))).toEqual(['delete 8']);
});
