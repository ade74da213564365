import { expect, it } from 'vitest';
import { printBriefly } from './print-briefly.ts';

it('keeps a highlighted field inside a list that is too deep to print', () => {
  const containers = [{ image: 'x'.repeat(59), hostPort: 80 }, { image: 'y'.repeat(59) }];
  const value = { a: { b: { c: { d: { e: { containers } } } } } };
  expect(printBriefly(value, 100, new Set(['hostPort']))).toContain('hostPort: 80');
});
