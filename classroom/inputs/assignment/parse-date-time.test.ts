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

const chicago = { dueMs: Date.parse('2027-01-18T05:59Z'), timeZone: 'America/Chicago' };

it.each([
  ['2027-01-19 23:00 ET', 'ET'],
  // In Czech, Polish and Slovak, these abbreviate the date's weekday.
  ['2027-01-21 23:00 CT', 'CT'],
  ['2027-01-22 23:00 pt', 'pt'],
  ['2027-01-19 23:00 UT', 'UT'],
  ['2027-01-19 23:00 AT', 'AT'],
  ['2027-01-19 23:00 Eastern time', 'Eastern time'],
  ['2027-01-19 8:00 in the evening', 'in the evening'],
  ['19.1.2027 8 Uhr abends', 'abends'],
  ['2027年1月19日 晚上8:00', '晚上'],
  ['下午 2027年1月19日 3:00', '下午'],
  ['PM 2027-01-19 3:00', 'PM'],
  ['2027-01-19 12:00 midnight', 'midnight'],
  ['2027-01-19 3:00 noon', '12 00'],
  ['2027-01-19 8:00 am pm', 'pm'],
  ['2027-01-19 23:00?', '?'],
  ['2027-01-19 22:00-23:00', '23 00'],
  ['2027-01-19 23:00 -0600 (EST)', 'EST'],
  ['2027-01-19 23:00 EST Asia/Shanghai', 'Asia/Shanghai'],
  ['2027-01-19 23:00 America/Gotham', 'America Gotham'],
  ['Mi 19.1.2027 23:00', 'Mi'],
])('rejects %s because of "%s"', (text, words) => {
  expect(() => parseDateTime(text, 'due', chicago)).toThrow(`unclear what "${words}" means`);
});

it.each(['2027-01-19 13:00 AM', '2027-01-19 23:00:75'])('rejects the time of day in %s', (text) => {
  expect(() => parseDateTime(text, 'due', chicago)).toThrow('is not a date');
});

it.each([
  '2027年1月19日 星期二 下午3:00',
  '2027. 1. 19. (화) 오후 3:00',
  'am Dienstag, den 19. Januar 2027 um 15:00 Uhr',
  'tiistaina 19. tammikuuta 2027 klo 15.00',
  'вторник, 19 января 2027 г., 15:00',
  'úterý 19. ledna 2027 v 15:00',
  'Tues 19 Jan 2027 3:00 p.m. CST',
  '19.1.2027 22:00 Uhr MEZ',
  '2027-01-19 16:00 America/New_York',
  '2027-01-19T16:00-05:00[America/New_York]',
])('understands every word of %s', (text) => {
  expect(parseDateTime(text, 'due', chicago)).toBe(Date.parse('2027-01-19T21:00Z'));
});
