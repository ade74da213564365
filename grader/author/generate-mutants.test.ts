import { expect, it } from 'vitest';
import { generateMutants } from './generate-mutants.ts';

it('generates distinct mutants, each with one change and its line number', async () => {
  const text = 'export function more(a: number, b: number): boolean {\n  return a > b;\n}\n';
  const mutants = await generateMutants(text);
  expect(mutants).toContainEqual({
    line: 2,
    change: 'a > b => a >= b',
    text: text.replace('a > b', 'a >= b'),
  });
  expect(new Set(mutants.map((mutant) => mutant.text)).size).toBe(mutants.length);
});
