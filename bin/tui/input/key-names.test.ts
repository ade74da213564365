import type { Key } from 'ink';
import { expect, it } from 'vitest';
import { keyNames } from './key-names.ts';

const noFlags = {} as Key;

it("converts Ink's key flags to the names that keymaps use", () => {
  expect(keyNames('', { ...noFlags, upArrow: true })).toEqual(['up']);
  expect(keyNames('', { ...noFlags, tab: true, shift: true })).toEqual(['shift+tab']);
  expect(keyNames(' ', noFlags)).toEqual(['space']);
  expect(keyNames('c', { ...noFlags, ctrl: true })).toEqual(['ctrl+c']);
});

it.each([' ', '\\', ''])("ignores Ctrl with %j, which isn't a letter", (input) => {
  expect(keyNames(input, { ...noFlags, ctrl: true })).toEqual([]);
});

it('splits a chunk of quickly typed characters into separate keys', () => {
  expect(keyNames('jj集', noFlags)).toEqual(['j', 'j', '集']);
});

it('reports two Escapes in one chunk as two keys', () => {
  expect(keyNames('', { ...noFlags, escape: true })).toEqual(['esc']);
  expect(keyNames('\u001B', { ...noFlags, escape: true, meta: true })).toEqual(['esc', 'esc']);
});

it('keeps the control keys in a chunk', () => {
  expect(keyNames('a\u007f\b\t\u0017\u0003\u0000', noFlags)).toEqual([
    'a',
    'backspace',
    'backspace',
    'tab',
    'ctrl+w',
    'ctrl+c',
  ]);
});
