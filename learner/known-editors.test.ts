import { expect, it } from 'vitest';
import { lookUpEditor } from './known-editors.ts';

it.each([
  ['nano', ['+12,3', 'a.ts']],
  ['/usr/bin/vim', ['+call cursor(12,3)', 'a.ts']],
  ['vi', ['+12', 'a.ts']],
  ['/usr/bin/vim.basic', ['+call cursor(12,3)', 'a.ts']],
  ['sensible-editor', ['+12', 'a.ts']],
  ['emacs', ['+12:3', 'a.ts']],
  ['hx', ['a.ts:12:3']],
  ['code', ['--goto', 'a.ts:12:3']],
  ['subl', ['a.ts:12:3']],
  ['webstorm', ['--line', '12', '--column', '3', 'a.ts']],
  ['constructor', ['a.ts']],
])('builds the arguments to open %s at a position', (program, args) => {
  expect(lookUpEditor(program).open('a.ts', { line: 12, column: 3 })).toEqual(args);
});

it('passes only the file if no position is given', () => {
  expect(lookUpEditor('code').open('a.ts')).toEqual(['a.ts']);
});

it('defaults to column 1 if only the line is given', () => {
  expect(lookUpEditor('nano').open('a.ts', { line: 12 })).toEqual(['+12,1', 'a.ts']);
});
