import { describe, expect, it } from 'vitest';
import { computeLateness, getExtendedDueMs } from './late-policy.ts';
import { parseDateTime } from './parse-date-time.ts';
import { addDays, isTimeZone } from './time-zone.ts';

const zone = 'Europe/Berlin';
const iso = (ms: number) => new Date(ms).toISOString().slice(0, 16);

describe('a time without an offset', () => {
  it.each([
    ['in winter', '2026-11-30T23:59', '2026-11-30T22:59'],
    ['in summer', '2026-07-01 23:59', '2026-07-01T21:59'],
    ['in the hour that daylight saving skips', '2026-03-29T02:30', '2026-03-29T01:30'],
    ['in the repeated hour, as its second occurrence', '2026-10-25T02:30', '2026-10-25T01:30'],
  ])("is read in the assignment's time zone %s", (_, text, utc) => {
    expect(iso(parseDateTime(text, 'due', zone))).toBe(utc);
  });

  it('is rejected without a time zone, while an explicit offset always wins', () => {
    expect(() => parseDateTime('2026-11-30T23:59', 'due')).toThrow(/has no time zone/);
    expect(iso(parseDateTime('2026-11-30T23:59+05:00', 'due', zone))).toBe('2026-11-30T18:59');
    expect(() => parseDateTime('30.11.2026', 'due', zone)).toThrow(/is not a date with a time/);
  });
});

describe('a day that spans a daylight saving change', () => {
  const due = parseDateTime('2026-10-24T23:59', 'due', zone);

  it('extends the deadline to the same time of day', () => {
    expect(iso(due)).toBe('2026-10-24T21:59');
    expect(iso(getExtendedDueMs(due, { days: 1 }, zone)!)).toBe('2026-10-25T22:59');
    expect(iso(getExtendedDueMs(due, { hours: 24 }, zone)!), '24 hours are 24 hours').toBe(
      '2026-10-25T21:59',
    );
    expect(iso(addDays(due, 1, null)), 'without a time zone').toBe('2026-10-25T21:59');
    expect(iso(addDays(due, 1.5, zone))).toBe('2026-10-26T10:59');
  });

  it('counts as one day late', () => {
    const rule = { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100, closesAfterDays: 2 };
    const percentOffAt = (text: string) =>
      computeLateness(parseDateTime(text, 'submitted', zone), due, rule, zone).percentOff;
    expect(percentOffAt('2026-10-24T23:59')).toBe(0);
    expect(percentOffAt('2026-10-25T23:59'), '25 hours later').toBe(10);
    expect(percentOffAt('2026-10-26T00:00')).toBe(20);
    expect(percentOffAt('2026-10-26T23:59')).toBe(20);
    expect(percentOffAt('2026-10-27T00:00')).toBe(100);
  });
});

it('reads a time in a zone that only Intl knows', () => {
  expect(iso(parseDateTime('2026-07-01T12:00', 'due', 'PST'))).toBe('2026-07-01T19:00');
});

it('isTimeZone accepts only valid zone names', () => {
  expect(['Europe/Berlin', 'UTC', 'Berlin', ''].map(isTimeZone)).toEqual([
    true,
    true,
    false,
    false,
  ]);
});
