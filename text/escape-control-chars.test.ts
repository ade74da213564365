import { expect, it } from 'vitest';
import { escapeControlChars, escapeControlCharsExceptColors } from './escape-control-chars.ts';

it.each([
  ['an escape sequence', '\u001b[2J', '\\u001b[2J'],
  ['an operating system command', '\u009d0;title\u0007', '\\u009d0;title\\u0007'],
  ['a carriage return', 'failed\rpassed', 'failed\\u000dpassed'],
  ['a backspace', 'x\b', 'x\\u0008'],
  ['a right-to-left override', '\u202egnp.exe', '\\u202egnp.exe'],
  ['a line separator', 'a\u2028b', 'a\\u2028b'],
  ['a lone surrogate', '\ud800', '\\ud800'],
])('escapes %s', (_, text, escaped) => {
  expect(escapeControlChars(text, 100)).toBe(escaped);
});

it('leaves newlines, tabs, accents and emoji unchanged', () => {
  const text = 'a\n\tb é 漢字 👩‍🚀';
  expect(escapeControlChars(text, 100)).toBe(text);
});

it('neutralizes CI workflow commands at the start of a line', () => {
  expect(escapeControlChars('a\n  ::error::x\n##[group]\nb::c #', 100)).toBe(
    'a\n  \\u003a:error::x\n\\u0023#[group]\nb::c #',
  );
});

it('truncates long text and escapes a split surrogate pair', () => {
  expect(escapeControlChars('abcdef', 3)).toBe('abc... (cut)');
  expect(escapeControlChars('ab🚀', 3)).toBe('ab\\ud83d... (cut)');
});

it('keeps JSON parsing to the same value', () => {
  const value = { name: '\u009b2J\u202e\u007f é 🚀', list: ['\u001b[31m'] };
  const escaped = escapeControlChars(JSON.stringify(value, null, 2));
  expect(escaped).not.toMatch(/[\u007f-\u009f\u202e]/);
  expect(JSON.parse(escaped)).toEqual(value);
});

it('escapeControlCharsExceptColors keeps color codes and escapes other sequences', () => {
  const title = '\u001b]0;title\u0007';
  expect(escapeControlCharsExceptColors(`\u001b[1;36m${title}\u001b[22;39m\u001b[2J`)).toBe(
    '\u001b[1;36m\\u001b]0;title\\u0007\u001b[22;39m\\u001b[2J',
  );
});
