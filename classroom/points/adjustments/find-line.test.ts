import { describe, expect, it } from 'vitest';
import { findLine } from './find-line.ts';
import { placeComments } from './place-comments.ts';

const before = 'a\n  if (x) {\n    return 1;\n  }\n  if (y) {\n    return 1;\n  }\n';

describe('findLine', () => {
  it.each([
    ['finds an unchanged line', before, 6, 6],
    ['follows a shifted line instead of an identical one', `// new\n// new\n${before}`, 6, 8],
    ['ignores line endings and indentation', before.replaceAll('\n', '\r\n\t'), 6, 6],
    ['returns null for a changed line', before.replace('(y)', '(z)'), 5, null],
    ['finds a moved line', `  if (y) {\n${before.replace('  if (y) {\n', '')}`, 5, 1],
  ])('%s', (_, after, line, expected) => {
    expect(findLine(before, after, line)).toBe(expected);
  });
});

// In both versions, `@` marks the line that the comment is on.
it.each([
  [
    'a deleted line that has a twin',
    'if (a) {|  return null;|}|if (b) {|  @return null;|}',
    'if (a) {|  return null;|}',
  ],
  [
    'the twin of a deleted line',
    'if (a) {|  @return null;|}|if (b) {|  return null;|}',
    'if (a) {|  @return null;|}',
  ],
  [
    'a twin under a new condition',
    'if (a) {|  @return null;|}|if (b) {|  return null;|}',
    'if (c) {|  return null;|}',
  ],
  [
    'a line whose text recurs in new code',
    'x();|if (b) {|  @return null;|}',
    'if (a) {|  return null;|}|x();',
  ],
  ['a line in a replaced block', 'x();|if (b) {|  @continue;|}', 'x();|if (a) {|  continue;|}'],
  ['the brace of a replaced block', 'if (b) {|  x();|@}', 'if (a) {|  y();|}'],
  [
    'a line that went to the other branch',
    'if (a) {|  @n++;|} else {|  x();|}',
    'if (a) {|  x();|} else {|  n++;|}',
  ],
  [
    'swapped functions',
    'f() {|  @return 1;|}|g() {|  return 1;|}',
    'g() {|  return 1;|}|f() {|  @return 1;|}',
  ],
  [
    'a line with new neighbors',
    'if (a) {|  @n++;|}|n++;',
    'if (a) {|  x();||  @n++;|  y();|}|n++;',
  ],
  ['twins in one block', 'a();|n++;|b();|@n++;', 'c();|a();|n++;|b();|@n++;'],
  ['one of two twins that is deleted', 'a();|@n++;|b();|n++;', 'a();|b();|n++;'],
  [
    'a block in a renamed function',
    'f() {|  if (a) {|    @n++;|  }|}',
    'g() {|  if (a) {|    @n++;|  }|}',
  ],
  [
    'a long line that went to a helper',
    'f() {|  @const ready = nodes.filter(isReady);|}',
    'f() {|}|g() {|  @const ready = nodes.filter(isReady);|}',
  ],
  ['a new signature', 'f(a) {|  @let n = 9;|}', 'async f(|  a: A,|): B {|  @let n = 9;|}'],
  [
    'a block that another function has now',
    'f() {|  if (a) {|    @n++;|  }|}|g() {|}',
    'f() {|}|g() {|  if (a) {|    n++;|  }|}',
  ],
  ['another long condition', 'if (|  a|) {|  @n++;|}', 'if (|  b|) {|  n++;|}'],
  ['a blank line', 'a();|@|b();', '|a();|@|b();'],
])('keeps a comment on its own line or on none, given %s', (_, old, current) => {
  const toCode = (text: string) => text.replace('@', '').replaceAll('|', '\n');
  const findMark = (text: string) => text.split('|').findIndex((row) => row.includes('@')) + 1;
  expect(findLine(toCode(old), toCode(current), findMark(old))).toBe(findMark(current) || null);
});

describe('placeComments', () => {
  const base = { learner: 'ada', exercise: 'etcd/watch', job: 'old', atMs: 1 };
  const place = (comments: { line: number; text: string | null }[], file: string) =>
    placeComments(
      comments.map((comment) => ({ ...base, ...comment })),
      file,
      () => before,
    );

  it('moves comments to their lines in a newer file, keeping the latest on each line', () => {
    const comments = [
      { line: 5, text: 'y?' },
      { line: 2, text: 'first' },
      { line: 2, text: 'second' },
      { line: 3, text: 'no' },
      { line: 3, text: null },
    ];
    const { placed, lost } = place(comments, `// new\n${before}`);
    expect(placed.map(({ line, text }) => [line, text])).toEqual([
      [3, 'second'],
      [6, 'y?'],
    ]);
    expect(placed[1]!.code.map(({ line }) => line)).toEqual([4, 5, 6, 7, 8]);
    expect(lost).toEqual([]);
  });

  it('reports a comment as lost if its line is gone', () => {
    const { placed, lost } = place([{ line: 5, text: 'y?' }], before.replace('(y)', '(z)'));
    expect({ placed, lost }).toEqual({ placed: [], lost: ['y?'] });
  });
});
