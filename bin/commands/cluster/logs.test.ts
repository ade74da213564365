import { expect, it } from 'vitest';
import { readDuration } from './logs.ts';

it('a time is written as in kubectl', () => {
  expect(['30s', '10m', '1h30m'].map(readDuration)).toEqual([30_000, 600_000, 5_400_000]);
  for (const wrong of ['', '10', 'm', '10 m', '-5m', '1d'])
    expect(() => readDuration(wrong), wrong).toThrow("isn't a valid duration");
});
