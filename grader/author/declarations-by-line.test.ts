import { expect, it } from 'vitest';
import { getDeclarationsByLine } from './declarations-by-line.ts';

it('maps each line to the most recent top-level declaration', () => {
  const text = 'import x;\nconst one = 1;\nexport class Two {\n  three() {}\n}\nfunction four() {}';
  expect(getDeclarationsByLine(text)).toEqual([undefined, 'one', 'Two', 'Two', 'Two', 'four']);
});
