import { expect, it } from 'vitest';
import { formatCodeFrame } from './code-frame.ts';

it('puts a caret under the position', () => {
  expect(formatCodeFrame('const a = 1;\nfunction (', 2, 10)).toBe(
    '  2 │ function (\n    │          ^',
  );
});

it('counts a tab as one column, so that the caret lines up', () => {
  expect(formatCodeFrame('a\tput(;', 1, 7)).toBe('  1 │ a put(;\n    │       ^');
});

it('crops a long line around the position', () => {
  const [line, caretLine] = formatCodeFrame(`${'x'.repeat(200)};${'y'.repeat(200)}`, 1, 201).split(
    '\n',
  );
  expect(line!.length).toBeLessThan(56);
  expect(line![caretLine!.indexOf('^')]).toBe(';');
});

it('strips the indentation, and shows as much as fits when the position is at the end', () => {
  const line = '    const ready = nodes.filter((node) => node.ready;';
  expect(formatCodeFrame(line, 1, line.length)).toBe(
    `  1 │ ${line.trim()}\n    │ ${' '.repeat(line.trim().length - 1)}^`,
  );
});

it('returns an empty string for a missing or blank line', () => {
  expect(formatCodeFrame('a\n\n', 2, 1)).toBe('');
  expect(formatCodeFrame('a', 7, 1)).toBe('');
});

it('escapes terminal control characters', () => {
  expect(formatCodeFrame('a\u001b[2Jb', 1, 7)).toContain('\\u001b[2J');
});
