import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { behaviors } from './behaviors.ts';

const limits = readFileSync(new URL('../../../docs/limits.md', import.meta.url), 'utf8');

it('docs/limits.md explains each known difference from runc', () => {
  const quotes = behaviors.flatMap(({ difference }) => difference?.limit ?? []);
  expect(quotes.filter((quote) => !limits.includes(quote))).toEqual([]);
});

it("a known difference never has runc's answer", () => {
  const agreeing = behaviors.filter(({ expected, difference }) => difference?.answer === expected);
  expect(agreeing.map(({ title }) => title)).toEqual([]);
});
