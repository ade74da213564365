import { expect, it } from 'vitest';
import { parseWhen } from './when.ts';

it('a day that the calendar lacks is refused', () => {
  expect(() => parseWhen('2026-02-31T10:00:00Z', 'due')).toThrow('which is not a date');
});
