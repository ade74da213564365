import { expect, it } from 'vitest';
import { Suspects } from './suspects.ts';

it('a loss names nobody at first, but the next one does, because everything is done one by one then', () => {
  const suspects = new Suspects();
  const deed = { requests: [], turns: ['scheduler'] };
  expect(suspects.isCareful).toBe(false);
  expect(suspects.noteLoss(deed)).toBeUndefined();
  expect(suspects.isCareful).toBe(true);
  expect(suspects.noteLoss(deed)).toBe('scheduler');
  expect(suspects.allowed(['scheduler', 'node-1'])).toEqual(['node-1']);
});

it('much work is done one by one, too, so that nobody runs out of time because of the others', () => {
  const suspects = new Suspects();
  suspects.noteThought(300);
  expect(suspects.isCareful).toBe(false);
  suspects.noteThought(1500);
  expect(suspects.isCareful).toBe(true);
});
