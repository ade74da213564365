// Every way that a time enters a class must notice a word that it doesn't know.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseContent } from '../../authors/attempts/unparsed-value.ts';
import { labelBrightspace } from '../../uploads/unpacking/downloads/brightspace.ts';
import { parsePlatformTime } from '../../uploads/unpacking/downloads/parse-platform-time.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import { createDefaultAssignment } from './assignment.ts';
import { createWorksheetParser } from './moodle-worksheet.ts';
import { parseDateTime, parseDay } from './parse-date-time.ts';
import { parseExtension, validateExtension } from './parse-extension.ts';

const rules = { dueMs: Date.parse('2027-01-18T05:59Z'), timeZone: 'America/Chicago' };
const assignment = { ...createDefaultAssignment([]), ...rules };

const timestamps = [
  '2027-01-19 23:00',
  '2027-01-19T23:00:00.000Z',
  '2027-01-19 23:00:00 -0600',
  '2027-01-19 11:00 PM EST',
];
const platformTimes = [
  ...timestamps.slice(0, 1),
  'Tuesday, 19 January 2027, 11:00 PM',
  'Dienstag, 19. Januar 2027, 23:00',
  'terça-feira, 19 de janeiro de 2027 às 23:00',
  '2027年 1月 19日 下午 11:00',
  'Jan 19, 2027 1100 PM',
];
const typedTimes = [
  ...timestamps,
  ...platformTimes,
  'Tue, 19 Jan 2027 21:00:00 -0800 (PST)',
  'Tue Jan 19 23:00:00 CST 2027',
  '11pm on Tue 19 Jan',
  '19.1. 23 Uhr',
  '19 Jan 2027, noon',
  '2027-01-19 23:00 (Europe/Berlin)',
  '1800421200',
];
const days = ['2027-01-19', 'Tue 19 Jan 2027', '19.1.2027'];
const durations = ['48h', '2 days 3 hours', 'a week and two days', '1,5 Tage', '49:10:00'];
const extensions = [...typedTimes, ...days, ...durations, 'Jan 19 at midnight'];

const header = ['Status', 'Grade', 'Last modified (submission)', 'Last modified (grade)'];
const parseWorksheetRow = createWorksheetParser({ header, rows: [] }, rules.timeZone, rules.dueMs);

function readBrightspace(time: string): boolean {
  const name = `70001-81001 - Ann Example - ${time}`;
  const entry = { name, stem: name, path: name, kind: 'folder', modifiedMs: 0 } as const;
  const [label] = labelBrightspace([entry], { dir: '', ...rules });
  return Boolean(label && !label.zone);
}

function readUnparsedValue(text: string): boolean {
  const { date, duration, hasUnknownWords } = parseContent('Agreed', text, { assignment });
  return Boolean(date ?? duration) && !hasUnknownWords;
}

/** Each reader returns something truthy if it takes the text for a time, with no doubts. */
const readers: [name: string, read: (text: string) => unknown, valid: readonly string[]][] = [
  ['a typed time', (text) => parseDateTime(text, 'due', rules), typedTimes],
  ['a day', (text) => parseDay(text, '--start'), days],
  ['an extension', (text) => parseExtension(text, rules), extensions],
  ['an extension before grading', (text) => validateExtension(text) === undefined, extensions],
  ['an unknown column', readUnparsedValue, [...typedTimes.slice(0, -3), ...days, ...durations]],
  [
    "a Moodle worksheet's time",
    (text) => parseWorksheetRow(['', '', text, '']).submittedMs,
    platformTimes,
  ],
  [
    "a Moodle worksheet's extension",
    (text) => parseWorksheetRow([`Extension granted until: ${text}`, '', '', '']).extension,
    platformTimes,
  ],
  ["a Brightspace folder's name", readBrightspace, platformTimes],
  [
    "a platform's timestamp",
    (text) => Object.keys(parsePlatformTime(text, rules) ?? {}).join() === 'ms',
    timestamps,
  ],
];

const unknownWord = fc.oneof(
  fc.constantFrom('ET', 'CT', 'PT', 'BRT', 'Eastern', 'evening', 'abends', 'soir', '晚上', 'утра'),
  fc.constantFrom('business', 'before', 'not', 'or', 'about', 'tonight', '?', '~', '🙂'),
  // No word that we know starts with these letters.
  fc.stringMatching(/^(?:[Qq]x[a-z]{0,6}|QX[A-Z]{0,3})$/),
);

function isAccepted(read: (text: string) => unknown, text: string): boolean {
  try {
    return Boolean(read(text));
  } catch (error) {
    if (error instanceof ClassInputError) return false;
    throw error;
  }
}

it.each(readers)(
  'never reads a time from %s with an unknown word in it',
  async (_, read, valid) => {
    expect(valid.filter((text) => !isAccepted(read, text))).toEqual([]);
    const gap = fc.constantFrom(' ', '');
    await fc.assert(
      fc.property(
        fc.constantFrom(...valid),
        unknownWord,
        fc.nat(),
        gap,
        (text, word, seed, space) => {
          const index = seed % (text.length + 1);
          const changed = `${text.slice(0, index)}${space}${word} ${text.slice(index)}`.trim();
          expect(isAccepted(read, changed), changed).toBe(false);
        },
      ),
      { seed: 1, numRuns: 1000 },
    );
  },
);

// 11 December 2026 is a Friday, which is "P" in Hungarian or Lithuanian and "pet" in Croatian.
it.each(['11:59p', '11:59 PET'])("doesn't take the end of %s for a weekday", (time) => {
  const parse = (text: string) => parseDateTime(`2026-12-11 ${text}`, 'due', 'UTC');
  expect(() => parse(time)).toThrow(ClassInputError);
  expect(parse('11:59 Fri')).toBe(Date.parse('2026-12-11T11:59Z'));
});
