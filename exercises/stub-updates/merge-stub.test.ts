import { expect, it } from 'vitest';
import { mergeStub } from './merge-stub.ts';

const base = `/** Gives the sum. */
export function add(a, b) {
  // TODO step 1: give the sum.
  throw new NotImplemented('step 1');
}

/** Gives the product. */
export function multiply(a, b) {
  // TODO step 2: give the product.
  throw new NotImplemented('step 2');
}
`;
const reword = (text: string) => text.replaceAll('Gives', 'Returns').replaceAll('give', 'return');
const theirs = reword(base);
const solve = (text: string) => text.replace("throw new NotImplemented('step 1')", 'return a + b');

it('rewords the comments right next to the code that the learner wrote', () => {
  expect(mergeStub(base, solve(base), theirs)).toEqual({ kind: 'merged', text: solve(theirs) });
});

it('does not bring back a TODO that the learner deleted', () => {
  const finish = (text: string) => solve(text).replace(/ *\/\/ TODO step 1.*\n/, '');
  expect(mergeStub(base, finish(base), theirs)).toEqual({ kind: 'merged', text: finish(theirs) });
});

it('keeps a comment that the learner edited', () => {
  const annotate = (text: string) => text.replace(/\w+ the sum\. \*/, 'My notes. *');
  const merge = mergeStub(base, annotate(base), theirs);
  expect(merge).toEqual({ kind: 'merged', text: annotate(theirs) });
});

it('keeps Windows line endings', () => {
  const crlf = (text: string) => solve(text).replaceAll('\n', '\r\n');
  expect(mergeStub(base, crlf(base), theirs)).toEqual({ kind: 'merged', text: crlf(theirs) });
});

it('merges new code along with reworded comments', () => {
  const more = `${theirs}\nexport const zero = 0;\n`;
  expect(mergeStub(base, solve(base), more)).toEqual({ kind: 'merged', text: solve(more) });
});

it('still reports a conflict over code', () => {
  const changed = theirs.replace("'step 1'", "'step 1: add'");
  const merge = mergeStub(base, solve(base), changed);
  expect(merge).toEqual({ kind: 'conflict', lines: [{ first: 4, last: 4 }] });
});

it('leaves the file alone if a partly reworded comment would swallow code', () => {
  const before = '// one\n// two\n// three\nconst a = 1;\n/** Four. */\nconst b = 2;\n';
  const after = before.replace('// one', '/* one').replace('// three', 'three */');
  const ours = before.replace('// three', '// mine');
  expect(mergeStub(before, ours, after)).toEqual({ kind: 'merged', text: ours });
});

const header = "import { total } from 'course/kit';\n\n";

it('reports a conflict if the new stub drops an import that the learner uses', () => {
  const ours = header + solve(base).replace('a + b', 'total(a, b)');
  const conflict = { kind: 'conflict', lines: [{ first: 1, last: 1 }] };
  expect(mergeStub(header + base, ours, base)).toEqual(conflict);
  expect(mergeStub(header + base, header + solve(base), base).kind).toBe('merged');
});

it('reports a conflict if the new stub adds a name that the learner has declared', () => {
  expect(mergeStub(base, `${base}function total() {}\n`, header + base).kind).toBe('conflict');
});
