import { expect, it } from 'vitest';
import { joinAlike } from './join-alike.ts';

it('the same difference at several places is told once', () => {
  const wrong = { expected: 'true', received: 'false' };
  const missing = { at: 'b', expected: 'true', received: null };
  expect(joinAlike([{ at: 'a', ...wrong }, missing, { at: 'c', ...wrong }])).toEqual([
    { at: 'a, c', ...wrong },
    missing,
  ]);
});
