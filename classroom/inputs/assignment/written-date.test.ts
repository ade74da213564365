import { expect, it } from 'vitest';
import { findDate, parseWallClock } from './written-date.ts';

const parseToIso = (text: string) => {
  const ms = parseWallClock(text);
  return ms === null ? null : new Date(ms).toISOString().slice(0, 16);
};

it.each([
  'Tuesday, 1 December 2026, 8:00 AM',
  'Dienstag, 1. Dezember 2026, 08:00',
  'mardi 1 décembre 2026 à 08h00',
  'mar. 1 déc. 2026, 08:00',
  'martes, 1 de diciembre de 2026, 08:00',
  'terça-feira, 1 de dezembro de 2026 às 08:00',
  'вторник, 1 декабря 2026, 08:00',
  '2026. december 1., kedd, 08:00',
  '2026年 12月 1日(火曜日) 08:00',
  'Dec 1, 2026 800 AM',
  '1 December 2026 800 AM',
  '01.12.2026 08:00',
  '1.12.26 8:00',
  '2026/12/01 08:00:00',
])('parses %s', (text) => {
  expect(parseToIso(text)).toBe('2026-12-01T08:00');
});

it.each([
  ['Nov 29, 2026 1117 PM', '2026-11-29T23:17'],
  ['29 nov. 2026 2317', '2026-11-29T23:17'],
  ['Nov 29, 2026 1205 AM', '2026-11-29T00:05'],
  ['11/29/2026 12:05 PM', '2026-11-29T12:05'],
  ['29/11/2026 23:17', '2026-11-29T23:17'],
])('parses %s as %s', (text, expected) => {
  expect(parseToIso(text)).toBe(expected);
});

it("doesn't guess when the day and month are ambiguous, or a month name differs between languages", () => {
  expect(findDate('01/12/2026 08:00')!.days).toHaveLength(2);
  expect(parseToIso('01/12/2026 08:00')).toBeNull();
  expect(parseToIso('1. listopad 2026, 08:00')).toBeNull();
});

it.each([
  '',
  'yesterday',
  '2026',
  '1 December 2026',
  '30 February 2026, 08:00',
  '01.12.2026 25:00',
])("returns null for %j, which isn't a valid date and time", (text) => {
  expect(parseToIso(text)).toBeNull();
});
