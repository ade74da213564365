import { expect, it } from 'vitest';
import { parseAssignment } from './assignment.ts';
import { formatDateTime } from './format-date-time.ts';
import { parseDateTime, parseDay } from './parse-date-time.ts';

it("rejects a date that doesn't exist", () => {
  expect(() => parseDateTime('2026-02-31T10:00:00Z', 'due')).toThrow('which is not a date');
});

it.each([
  'Europe/Berlin',
  'Europe/London',
  'Europe/Dublin',
  'America/Chicago',
  'Asia/Kolkata',
  'Asia/Dubai',
  'UTC',
  '+0530',
  '-08:00',
])('reads the times that the course prints in %s', (timeZone) => {
  for (let month = 0; month < 12; month++) {
    const ms = Date.UTC(2026, month, 4, 2 * month, 5);
    expect(parseDateTime(formatDateTime(ms, { timeZone }), 'time', timeZone)).toBe(ms);
  }
});

it.each([
  ['2027-03-26T23:59+01:00', '09:00'],
  ['2027-03-26 23:59 EST', '15:00'],
  ['2027-03-26T23:59Z', '10:00'],
])('reads a time without a zone in the offset of the deadline %s', (due, utc) => {
  const rules = parseAssignment(JSON.stringify({ due }), 'a.json', []);
  expect(parseDateTime('30 Mar 10am', 'time', rules)).toBe(Date.parse(`2027-03-30T${utc}Z`));
});

it("ignores daylight saving time in the grading computer's zone", () => {
  const rules = { dueMs: Date.parse('2027-03-26T23:59+01:00'), clockZone: 'Europe/Berlin' };
  expect(parseDateTime('30 Mar 10am', 'time', rules)).toBe(Date.parse('2027-03-30T09:00Z'));
});

it("takes a day's year from a nearby date, and otherwise requires one", () => {
  expect(parseDay('Mon 11.1.2027', '--start')).toBe('2027-01-11');
  expect(parseDay('jan 2', '--skip', Date.parse('2026-11-02'))).toBe('2027-01-02');
  expect(() => parseDay('11 Jan', '--start')).toThrow('has no year');
  expect(() => parseDay('2027-02-30', '--start')).toThrow('is not a date');
});
