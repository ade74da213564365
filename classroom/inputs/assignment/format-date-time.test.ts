import { expect, it } from 'vitest';
import { formatDateTime } from './format-date-time.ts';

it.each([
  ['2026-11-30T23:30Z', { timeZone: 'Europe/Berlin' }, '1 Dec 2026, 00:30 CET'],
  ['2027-06-30T21:59Z', { timeZone: 'Europe/Berlin' }, '30 Jun 2027, 23:59 CEST'],
  ['2026-12-01T03:00Z', { timeZone: null, clockZone: '-05:00' }, '30 Nov 2026, 22:00 UTC-05:00'],
])("formats %s in the assignment's time zone", (isoTime, zones, expected) => {
  expect(formatDateTime(Date.parse(isoTime), zones)).toBe(expected);
});
