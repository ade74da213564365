import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { statusSymbols } from '../bin/tui/components/symbols.ts';
import { symbolsToAscii, toAscii } from './ascii.ts';
import { widthOf } from './width.ts';

it('replaces box-drawing characters and arrows without changing the width', () => {
  expect(toAscii('╭─ Keys ─╮')).toBe('+- Keys -+');
  expect(toAscii('↑↓ move  Don’t “wait” …')).toBe('^v move  Don\'t "wait" .');
});

it('strips accents and replaces a wide character with two question marks', () => {
  expect(toAscii('café 修订')).toBe('cafe ????');
});

it('symbolsToAscii replaces symbols and keeps letters', () => {
  expect(symbolsToAscii('✓ René · 修订 …')).toBe('v René . 修订 .');
});

it('status symbols remain distinguishable', () => {
  const shown = statusSymbols.map(({ symbol }) => toAscii(symbol));
  expect(new Set(shown).size).toBe(new Set(statusSymbols.map(({ symbol }) => symbol)).size);
});

it('every golden screen keeps its width, and only Chinese becomes question marks', () => {
  const folder = join(import.meta.dirname, '../bin/tui');
  const goldens = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.includes('golden') && name.endsWith('.txt'),
  );
  expect(goldens.length).toBeGreaterThan(30);
  for (const name of goldens) {
    for (const line of readFileSync(join(folder, name), 'utf8').split('\n')) {
      const text = toAscii(line);
      expect(widthOf(text), line).toBe(widthOf(line));
      if (widthOf(line) === line.length)
        expect(text.replaceAll('?', ''), line).toHaveLength(line.replaceAll('?', '').length);
    }
  }
});

it('every symbol used in simulations has an ASCII replacement', () => {
  const folder = join(import.meta.dirname, '../exercises');
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /^[^/]+\/[^/]+\/simulation(\.ts$|\/.*\.ts$)/.test(name),
  );
  expect(files.length).toBeGreaterThan(5);
  for (const name of files) {
    for (const symbol of readFileSync(join(folder, name), 'utf8').match(/[\u{a0}-\u{10ffff}]/gu) ??
      [])
      expect(toAscii(symbol), `${symbol} in ${name}`).not.toBe('?');
  }
});
