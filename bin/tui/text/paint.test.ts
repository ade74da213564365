import { expect, it } from 'vitest';
import { removeControlCharacters } from './paint.ts';

it('removes control characters and bidirectional marks, but keeps accents and emoji', () => {
  expect(removeControlCharacters('a\u001b]0;t\u0007\u009b2J\u202eb\u2066 é 👩‍🚀')).toBe(
    'a]0;t2Jb é 👩‍🚀',
  );
});
