import { expect, it } from 'vitest';
import { parseDurationMs } from './logs.ts';

it('parses kubectl-style durations and rejects invalid ones', () => {
  expect(['30s', '10m', '1h30m'].map(parseDurationMs)).toEqual([30_000, 600_000, 5_400_000]);
  for (const invalid of ['', '10', 'm', '10 m', '-5m', '1d'])
    expect(() => parseDurationMs(invalid), invalid).toThrow("isn't a valid duration");
});
