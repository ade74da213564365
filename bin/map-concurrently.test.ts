import { expect, it } from 'vitest';
import { mapConcurrently } from './map-concurrently.ts';

const tick = () => new Promise<void>((resolve) => setTimeout(resolve, 1));

it('processes every item without exceeding the concurrency limit', async () => {
  let running = 0;
  let maxRunning = 0;
  const results = mapConcurrently([1, 2, 3, 4, 5], 2, async (item) => {
    maxRunning = Math.max(maxRunning, ++running);
    await tick();
    running -= 1;
    return item * 10;
  });
  expect(await Promise.all(results)).toEqual([10, 20, 30, 40, 50]);
  expect(maxRunning).toBe(2);
});

it("continues after a failure and rejects only that item's promise", async () => {
  const results = mapConcurrently(['a', 'b', 'c'], 1, async (item) => {
    await tick();
    if (item === 'b') throw new Error('no b');
    return item;
  });
  expect(await results[2]).toBe('c');
  await expect(results[1]).rejects.toThrow('no b');
});
