import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { mergeThreeWay } from './three-way-merge.ts';

const base = 'import a\n\n// step 1\none() { todo }\n\n// step 2\ntwo() { todo }\n';
const mergeWithBase = (mine: string, theirs: string) => {
  const merge = mergeThreeWay(base, mine, theirs);
  return merge.kind === 'merged' ? merge.text : merge;
};

describe("merging a new stub into the learner's file", () => {
  it('combines changes to different lines', () => {
    const mine = base.replace('one() { todo }', 'one() {\n  return 1;\n}');
    const theirs = base
      .replace('// step 2', '// step 2: the second')
      .replace('import a', 'import b');
    expect(mergeWithBase(mine, theirs)).toBe(
      'import b\n\n// step 1\none() {\n  return 1;\n}\n\n// step 2: the second\ntwo() { todo }\n',
    );
  });

  it("reports a conflict on the same lines, using the learner's line numbers", () => {
    const mine = `// mine\n${base.replace('one() { todo }', 'one() {\n  return 1;\n}')}`;
    const theirs = base.replace('one() { todo }', 'one(key) { todo }');
    expect(mergeWithBase(mine, theirs)).toEqual({
      kind: 'conflict',
      lines: [{ first: 5, last: 7 }],
    });
  });

  it('reports a conflict on adjacent lines, since they may be related', () => {
    const mine = base.replace('one() { todo }', 'one() { return 1; }');
    const theirs = base.replace('// step 1', '// step 1: the first');
    expect(mergeWithBase(mine, theirs)).toMatchObject({ kind: 'conflict' });
  });

  it('accepts identical changes, so merging twice changes nothing', () => {
    const theirs = base.replace('// step 1', '// step 1: the first');
    expect(mergeWithBase(theirs, theirs)).toBe(theirs);
    const mine = base.replace('two() { todo }', 'two() { return 2; }');
    const once = mergeWithBase(mine, theirs) as string;
    expect(mergeWithBase(once, theirs)).toBe(once);
  });

  it("keeps the learner's line endings", () => {
    const mine = base.replace('two() { todo }', 'two() { return 2; }').replaceAll('\n', '\r\n');
    expect(mergeWithBase(mine, base.replace('import a', 'import b'))).toBe(
      mine.replace('import a', 'import b'),
    );
  });
});

describe('for any three texts', () => {
  const line = fc.constantFrom('a', 'b', 'c', 'd', '');
  const text = fc.array(line, { maxLength: 12 }).map((lines) => lines.join('\n'));

  it('returns the other side if one side is unchanged', async () => {
    await fc.assert(
      fc.property(text, text, (original, changed) => {
        expect(mergeThreeWay(original, original, changed)).toEqual({
          kind: 'merged',
          text: changed,
        });
        expect(mergeThreeWay(original, changed, original)).toEqual({
          kind: 'merged',
          text: changed,
        });
      }),
      { seed: 11 },
    );
  });

  it('is symmetric', async () => {
    await fc.assert(
      fc.property(text, text, text, (old, mine, theirs) => {
        const merge = mergeThreeWay(old, mine, theirs);
        expect(mergeThreeWay(old, theirs, mine).kind).toBe(merge.kind);
        if (merge.kind === 'merged') expect(mergeThreeWay(old, theirs, mine)).toEqual(merge);
      }),
      { seed: 12 },
    );
  });
});

describe('after the learner ran a formatter', () => {
  const lines = (...all: string[]) => `${all.join('\n')}\n`;
  const old = lines(
    "import { a } from 'kit';",
    '// Hint.',
    "const b = f('x', 1);",
    '// Note.',
    '',
    'todo();',
  );
  const mine = lines(
    'import { a } from "kit"',
    '// Hint.',
    'const b = f(',
    '    "x",',
    '    1,',
    ')',
    '// Note.',
    '',
    'done()',
  );

  it('merges a stub change next to reformatted lines', () => {
    expect(mergeThreeWay(old, mine, old.replace('Hint', 'Better'))).toEqual({
      kind: 'merged',
      text: lines(
        "import { a } from 'kit';",
        '// Better.',
        "const b = f('x', 1);",
        '// Note.',
        '',
        'done()',
      ),
    });
  });

  it('still reports a conflict for edits to the same line', () => {
    expect(mergeThreeWay(old, mine, old.replace('todo', 'later'))).toEqual({
      kind: 'conflict',
      lines: [{ first: 9, last: 9 }],
    });
  });
});
