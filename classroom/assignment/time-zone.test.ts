import { describe, expect, it } from 'vitest';
import { computeLateness, getExtendedDueMs } from './late-policy.ts';
import { addDays, isTimeZone } from './time-zone.ts';
import { parseWhen } from './when.ts';

const zone = 'Europe/Berlin';
const iso = (ms: number) => new Date(ms).toISOString().slice(0, 16);

describe('a time without an offset', () => {
  it.each([
    ['in winter', '2026-11-30T23:59', '2026-11-30T22:59'],
    ['in summer', '2026-07-01 23:59', '2026-07-01T21:59'],
    ['in the hour that the clocks leave out', '2026-03-29T02:30', '2026-03-29T01:30'],
    ['in the hour that comes twice, for the last time', '2026-10-25T02:30', '2026-10-25T01:30'],
  ])('%s is read in the time zone of the assignment', (_, text, utc) => {
    expect(iso(parseWhen(text, 'due', zone))).toBe(utc);
  });

  it('is refused where no time zone is known, and one with an offset means itself', () => {
    expect(() => parseWhen('2026-11-30T23:59', 'due')).toThrow(/has no time zone/);
    expect(iso(parseWhen('2026-11-30T23:59+05:00', 'due', zone))).toBe('2026-11-30T18:59');
    expect(() => parseWhen('30.11.2026', 'due', zone)).toThrow(/is not a date with a time/);
  });
});

describe('a day more', () => {
  const due = parseWhen('2026-10-24T23:59', 'due', zone);

  it('ends at the same time of the clock, also when the clocks change', () => {
    expect(iso(due)).toBe('2026-10-24T21:59');
    expect(iso(getExtendedDueMs(due, { days: 1 }, zone)!)).toBe('2026-10-25T22:59');
    expect(iso(getExtendedDueMs(due, { hours: 24 }, zone)!), '24 hours are 24 hours').toBe(
      '2026-10-25T21:59',
    );
    expect(iso(addDays(due, 1, null)), 'without a time zone').toBe('2026-10-25T21:59');
    expect(iso(addDays(due, 1.5, zone))).toBe('2026-10-26T10:59');
  });

  it('costs as one day begun', () => {
    const rule = { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100, closesAfterDays: 2 };
    const off = (text: string) =>
      computeLateness(parseWhen(text, 'submitted', zone), due, rule, zone).percentOff;
    expect(off('2026-10-24T23:59')).toBe(0);
    expect(off('2026-10-25T23:59'), '25 hours later').toBe(10);
    expect(off('2026-10-26T00:00')).toBe(20);
    expect(off('2026-10-26T23:59')).toBe(20);
    expect(off('2026-10-27T00:00')).toBe(100);
  });
});

it('tells a time zone from what is none', () => {
  expect(['Europe/Berlin', 'UTC', 'Berlin', ''].map(isTimeZone)).toEqual([
    true,
    true,
    false,
    false,
  ]);
});
