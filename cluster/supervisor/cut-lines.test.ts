import { expect, it } from 'vitest';
import { cutLines } from './cut-lines.ts';

it('each piece ends with the line that makes it long enough', () => {
  const pieces = [...cutLines({ snapshot: ['aa', 'bbbb', 'c', 'd'], log: ['e'] }, 3)];
  expect(pieces).toEqual([
    { snapshot: ['aa', 'bbbb'], log: [] },
    { snapshot: ['c', 'd'], log: [] },
    { snapshot: [], log: ['e'] },
  ]);
  expect([...cutLines({ snapshot: [], log: [] }, 3)]).toEqual([]);
});
