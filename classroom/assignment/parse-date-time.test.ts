import { expect, it } from 'vitest';
import { parseDateTime } from './parse-date-time.ts';

it("rejects a date that doesn't exist", () => {
  expect(() => parseDateTime('2026-02-31T10:00:00Z', 'due')).toThrow('which is not a date');
});
