// A course update merges changes to an exercise's stub into the learner's file. A new link to
// upstream source doesn't count as a change, so the file stays `current` and is left alone. A
// `learnerText` of null means that the learner deleted the file.
import { describe, expect, it } from 'vitest';
import { findOrigin } from '../../exercises/stub-updates/index.ts';
import { chooseUpdateStep } from './update-plan.ts';

const link = ' * https://github.com/etcd-io/etcd/blob/v3.4.23/lease/lessor.go\n';
const code = 'export function grant() {\n  return 0;\n}\n\nconst a = 1;\nconst b = 2;\n';
const oldStub = `/**\n * Settled by: lease/lessor.go.\n */\n${code}`;
const newStub = oldStub.replace(' */', `${link} */`);

it.each([oldStub, oldStub.replace('return 0', 'return 1'), null])(
  "needs no update if the stub only gained a link and the learner's file is %j",
  (learnerText) => {
    expect(chooseUpdateStep({ oldStub, learnerText, newStub })).toEqual({ kind: 'current' });
  },
);

it('merges other changes if the learner deleted the comment that gained a link', () => {
  const addedCode = 'export const most = 3;\n';
  expect(chooseUpdateStep({ oldStub, learnerText: code, newStub: newStub + addedCode })).toEqual({
    kind: 'merged',
    text: code + addedCode,
  });
});

describe.each([
  ['adds parentheses', 'a + b * 2', '(a + b) * 2'],
  ['moves a parenthesis', 'Math.abs(a) - b', 'Math.abs(a - b)'],
  ['changes a regular expression', '/^a|b$/', '/^(a|b)$/'],
  ['follows a regular expression with slashes', '/a\\// && a', '/a\\// && b'],
  ["changes a string's spacing", "'a b'", "'a  b'"],
  ["changes a template's quotes", '`"a"`', "`'a'`"],
  ["changes a template's indentation", '`a:\nb: 1`', '`a:\n  b: 1`'],
])('a stub fix that only %s', (_, bug, fix) => {
  const createStub = (value: string) =>
    `export function given(a, b) {\n  return ${value};\n}\n\nexport function task() {\n  todo();\n}\n`;
  const oldStub = createStub(bug);
  const newStub = createStub(fix);
  const solve = (text: string) => text.replace('todo()', 'done()');
  const reformat = (text: string) =>
    text.replace(/^ {2}(?=return|todo|done)/gm, '\t').replace(/;$/gm, '');
  const update = (learnerText: string) => chooseUpdateStep({ oldStub, learnerText, newStub });

  it('replaces an untouched file, even a reformatted one', () => {
    expect(update(oldStub)).toEqual({ kind: 'updated' });
    expect(update(reformat(oldStub))).toEqual({ kind: 'updated' });
  });

  it('is merged into an edited file, even a reformatted one', () => {
    expect(update(solve(oldStub))).toEqual({ kind: 'merged', text: solve(newStub) });
    const text = expect.stringContaining(fix);
    expect(update(reformat(solve(oldStub)))).toEqual({ kind: 'merged', text });
  });

  it("isn't mistaken for formatting when the learner made it", () => {
    const texts = { oldStub, learnerText: newStub, newStub: `${oldStub}export const more = 1;\n` };
    expect(chooseUpdateStep(texts)).toEqual({ kind: 'merged', text: expect.stringContaining(fix) });
  });

  it('is found missing in a fresh clone, which only has the new stub saved', () => {
    expect(findOrigin(solve(oldStub), [newStub, oldStub])).toBe(oldStub);
    expect(findOrigin(solve(newStub), [newStub, oldStub])).toBe(newStub);
  });
});
