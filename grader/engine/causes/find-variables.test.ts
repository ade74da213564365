import { expect, it } from 'vitest';
import { findVariables } from './find-variables.ts';

function find(text: string, providedLines: string[] = []): string[] {
  return findVariables('a.ts', text, new Set(providedLines)).map(
    ({ name, line, isWritten }) => `${name}:${line}${isWritten ? ' written' : ''}`,
  );
}

it.each([
  ['let count = 0;\nfunction next() { return ++count; }', ['count:1 written']],
  ['const seen = new Map<string, number>();\n  seen.set(a, 1);', ['seen:1 written']],
  ['const byName: Record<string, Pod> = {};\n  byName[name] ??= pod;', ['byName:1 written']],
  ['class A {\n  private static ids = 0;\n  id = A.ids++;\n}', ['ids:2 written']],
  [
    'const empty = { pods: [] };\n  const plan = empty;\n  if (empty === plan) return;',
    ['empty:1'],
  ],
  ['function parse(a) {\n  return ((parse as any)[a] ??= 1);\n}', ['parse:1 written']],
  ['const word = /\\w+/g;', ['word:1']],
  ["const most = 3;\nconst name = 'a';\nconst word = /\\w+/;\nconst f = (a: A): B => a;", []],
  ['function f() {\n  const seen = [];\n  seen.push(1);\n}', []],
])('finds the stateful variables in %j', (text, expected) => {
  expect(find(text)).toEqual(expected);
});

it('reports a variable from the stub only if the source modifies it', () => {
  const line = 'const ranks = [];';
  expect(find(line, [line])).toEqual([]);
  expect(find(`${line}\n  ranks.push(1);`, [line])).toEqual(['ranks:1 written']);
});
