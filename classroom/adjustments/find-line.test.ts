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
