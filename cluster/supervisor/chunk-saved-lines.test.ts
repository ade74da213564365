import { expect, it } from 'vitest';
import { chunkSavedLines } from './chunk-saved-lines.ts';

it('ends each chunk with the line that reaches the target length', () => {
  const chunks = [...chunkSavedLines({ snapshot: ['aa', 'bbbb', 'c', 'd'], log: ['e'] }, 3)];
  expect(chunks).toEqual([
    { snapshot: ['aa', 'bbbb'], log: [] },
    { snapshot: ['c', 'd'], log: [] },
    { snapshot: [], log: ['e'] },
  ]);
  expect([...chunkSavedLines({ snapshot: [], log: [] }, 3)]).toEqual([]);
});
