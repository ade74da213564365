import { describe, expect, it } from 'vitest';
import { findLine } from './find-line.ts';
import { placeComments } from './place-comments.ts';

const before = 'a\n  if (x) {\n    return 1;\n  }\n  if (y) {\n    return 1;\n  }\n';

describe('a line of an older file', () => {
  it.each([
    ['is where it was', before, 6, 6],
    ['is found below new lines, not at its equal', `// new\n// new\n${before}`, 6, 8],
    ['is the same with other ends and other spaces', before.replaceAll('\n', '\r\n\t'), 6, 6],
    ['is gone when it was changed', before.replace('(y)', '(z)'), 5, null],
    ['is found where it was moved to', `  if (y) {\n${before.replace('  if (y) {\n', '')}`, 5, 1],
  ])('%s', (_, after, line, found) => {
    expect(findLine(before, after, line)).toBe(found);
  });
});

describe("a teacher's comments", () => {
  const one = { learner: 'ada', exercise: 'etcd/watch', job: 'old', atMs: 1 };
  const place = (comments: { line: number; text: string | null }[], file: string) =>
    placeComments(
      comments.map((comment) => ({ ...one, ...comment })),
      file,
      () => before,
    );

  it('stand beside their lines in a newer file, the last one on each', () => {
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

  it('whose line is gone are kept for the teacher alone', () => {
    const { placed, lost } = place([{ line: 5, text: 'y?' }], before.replace('(y)', '(z)'));
    expect({ placed, lost }).toEqual({ placed: [], lost: ['y?'] });
  });
});
