import { expect, it } from 'vitest';
import { tailOf } from './fair-dice.ts';

it('counts the ways in which a coin can fall', () => {
  expect(tailOf(0, 3, 0.5)).toBeCloseTo(1 / 8);
  expect(tailOf(1, 3, 0.5)).toBeCloseTo(4 / 8);
  expect(tailOf(3, 3, 0.5)).toBeCloseTo(1 / 8);
});

it('knows what a fair die hardly ever does in a thousand throws', () => {
  expect(tailOf(333, 1000, 1 / 3)).toBeGreaterThan(0.4);
  expect(tailOf(0, 1000, 1 / 3) / (2 / 3) ** 1000).toBeCloseTo(1);
  expect(tailOf(250, 1000, 1 / 3)).toBeLessThan(1e-7);
  expect(tailOf(417, 1000, 1 / 3)).toBeLessThan(1e-7);
});
