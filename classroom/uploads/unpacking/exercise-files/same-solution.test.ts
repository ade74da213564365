import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../../../exercises/catalog.ts';
import {
  listStubVersions,
  mergeStub,
  readStubHistory,
  stubHistoryFile,
} from '../../../../exercises/stub-updates/index.ts';
import { courseRoot, maxFileBytes, SourceTree } from '../../../../grader/index.ts';
import { isSameSolution } from './same-solution.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'controllers/pv-binder')!;

function isSame(...versions: (string | Record<string, string>)[]): Promise<boolean> {
  const [older, newer] = versions.map((version) => {
    const files = typeof version === 'string' ? { 'a.ts': version } : version;
    const tree = SourceTree.fromPaths(Object.keys(files), (path) => Buffer.from(files[path]!));
    return tree.readSolution('a.ts', { runtimeOnly: true });
  });
  return isSameSolution(older!, newer!, exercise);
}

it.each([
  ['f(a) // one', '/*! two */ f(/* three */ a);'],
  ["f('it\\'s', [1,2], x=>x)", 'f(\n  "it\'s",\n  [1, 2,],\n  (x) => x,\n);'],
  ['f(`a\nb`)\n', '\uFEFFf(`a\r\nb`);\r\n'],
  ["x = { 'a': 0XFF, b: 1.50, c: /a/mg }", 'x = { a: 0xff, b: 1.5, c: /a/gm }'],
  ['x = a && (b && c) || d % e * f', 'x = (a && b && c) || (d % e) * f'],
  ['x = new A;;(function(){}())', 'x = new A(); (function () {})();'],
  ['if (a) b(); else c()', 'if (a) { b(); } else { c(); }'],
  ['type T = 1 | 2; let a = 1n', 'type T =\n  | 1\n  | 2;\nlet a: bigint = 1n'],
  ["import { b, a, c } from 'k'; a(b)", "import { a, b } from 'k'; a(b)"],
])('finds no new work between %j and %j', async (older, newer) => {
  expect(await isSame(older, newer)).toBe(true);
});

it.each([
  ['x = a * (b + c)', 'x = a * b + c'],
  ['x = a && (b || c)', 'x = a && b || c'],
  ['x = (a?.b).c', 'x = a?.b.c'],
  ['f(g(a), b)', 'f(g(a, b))'],
  ['x = f', 'x = f()'],
  ["x = 'a b'", "x = 'ab'"],
  ["x = '1'", 'x = 1'],
  ['x = 1n', 'x = 2n'],
  ['x = `a\n b`', 'x = `a\nb`'],
  ['x = /[//]a/', 'x = /[//]b/'],
  ['x = { start: 1 }', 'x = { end: 1 }'],
  ['x = { [a]: 1 }', 'x = { a: 1 }'],
  ['const [, a] = b', 'const [a] = b'],
  ['if (a); b()', 'if (a) b()'],
  ['if (a) b(); c()', 'if (a) { b(); c() }'],
  ['x = () => { a }', 'x = () => a'],
  ['function f() { return\na }', 'function f() { return a }'],
  ['a\n(b)', 'a;\n(b)'],
  ['// f()', 'f()'],
  ['f(a b)', 'f(a, b)'],
])('finds new work between %j and %j', async (older, newer) => {
  expect(await isSame(older, newer)).toBe(false);
});

it('counts it as new work if removing comments makes a file small enough to grade', async () => {
  expect(await isSame(`f() //${'x'.repeat(maxFileBytes)}`, 'f()')).toBe(false);
});

it('compares the files that a solution imports', async () => {
  const entry = "import './b';";
  const withHelper = (text: string) => ({ 'a.ts': entry, 'b.ts': text });
  expect(await isSame(withHelper('f(1)'), withHelper('f( 1 ) // one'))).toBe(true);
  expect(await isSame(withHelper('f(1)'), withHelper('f(2)'))).toBe(false);
  expect(await isSame(entry, withHelper(''))).toBe(false);
});

it('recognizes the code that an update merges in, but nothing beyond it', async () => {
  const history = readStubHistory(join(courseRoot, 'exercises', stubHistoryFile));
  const stubs = listStubVersions(history, exercise.file);
  const oldStub = stubs.find((stub) => !stub.includes('function modesOf'))!;
  const work = oldStub.replace(/throw new NotImplemented\(.*\);/, 'return 12345;');
  const { text } = mergeStub(oldStub, work, stubs[stubs.indexOf(oldStub) - 1]!) as { text: string };
  expect(text).toContain('function modesOf');
  expect(await isSame(work, text)).toBe(true);
  expect(await isSame(work, text.replace('12345', '1'))).toBe(false);
});
