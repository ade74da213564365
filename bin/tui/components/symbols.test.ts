import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { allSymbols } from './symbols.ts';

/**
 * Characters that need no explanation: letters, digits, punctuation, borders, bars, arrows, carets
 * and parts of diagrams.
 */
const selfExplanatory = /[\p{L}\p{N}\p{P}\s\u2500-\u2502\u2504-\u257f←→↑↓$+×<=>^`|~▏▲△■◌█░]/gu;

it('the help explains every symbol that appears on a screen', () => {
  const tui = join(import.meta.dirname, '..');
  const goldenFiles = readdirSync(tui, { recursive: true, encoding: 'utf8' }).filter(
    (path) => /golden.*\.txt$/.test(path) && !/markdown|ascii/.test(path),
  );
  expect(goldenFiles.length).toBeGreaterThan(50);
  const explained = new Set(allSymbols.map(({ symbol }) => symbol));
  for (const path of goldenFiles) {
    const drawn = readFileSync(join(tui, path), 'utf8').replace(selfExplanatory, '');
    const unexplained = [...new Set(drawn)].filter((symbol) => !explained.has(symbol));
    expect(unexplained, path).toEqual([]);
  }
});
