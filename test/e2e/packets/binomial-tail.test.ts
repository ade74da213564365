import { expect, it } from 'vitest';
import { binomialTail } from './binomial-tail.ts';

it('returns the tail probabilities of three coin flips', () => {
  expect(binomialTail(0, 3, 0.5)).toBeCloseTo(1 / 8);
  expect(binomialTail(1, 3, 0.5)).toBeCloseTo(4 / 8);
  expect(binomialTail(3, 3, 0.5)).toBeCloseTo(1 / 8);
});

it('returns tiny probabilities for unlikely counts in a thousand trials', () => {
  expect(binomialTail(333, 1000, 1 / 3)).toBeGreaterThan(0.4);
  expect(binomialTail(0, 1000, 1 / 3) / (2 / 3) ** 1000).toBeCloseTo(1);
  expect(binomialTail(250, 1000, 1 / 3)).toBeLessThan(1e-7);
  expect(binomialTail(417, 1000, 1 / 3)).toBeLessThan(1e-7);
});
