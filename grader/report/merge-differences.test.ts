import { expect, it } from 'vitest';
import { mergeDifferences } from './merge-differences.ts';

it('merges the same difference at several paths into one', () => {
  const mismatch = { expected: 'true', received: 'false' };
  const missing = { at: 'b', expected: 'true', received: null };
  expect(mergeDifferences([{ at: 'a', ...mismatch }, missing, { at: 'c', ...mismatch }])).toEqual([
    { at: 'a, c', ...mismatch },
    missing,
  ]);
});
