import { expect, it } from 'vitest';
import { getExtendedDueMs } from './late-policy.ts';
import { parseExtension } from './parse-extension.ts';
import { parseRoster } from './roster.ts';

const rules = { dueMs: Date.parse('2026-11-30T23:59+01:00'), timeZone: 'Europe/Berlin' };

function parseCell(text: string) {
  const roster = `id,extension\nada,"${text}"`;
  return parseRoster(roster, 'r.csv', rules)[0]!.extension;
}

const spellingsByDeadline = {
  '2026-12-05T23:59:59': [
    '2026-12-05',
    '5 December',
    'dec 5th',
    '5.12.2026',
    '5. 12. 2026',
    '5.12.',
    '5-Dec-26',
    '5-Dec',
    'Dec5',
    'Sat 12/5/2026',
    'Sat 2026-12-05',
    'until Saturday, the 5th of December',
    'Dec 5 at midnight',
    'end of day Dec. 5',
    'Samstag, 5. Dezember',
    '12月5日',
    '2026年12月5日',
  ],
  '2026-12-25T23:59:59': ['12/25/2026', '25/12/26', '12/25', '25/12'],
  '2027-01-04T23:59:59': ['Jan 4', '4.1.'],
  '2026-12-02T10:14:00': [
    'Dec 2 at 10:14am',
    '2 dec 10.14 a.m.',
    '10:14 on 2 December 2026',
    'Date: Wed, 2 Dec 2026 01:14:00 -0800 (PST)',
    'On Wed, Dec 2, 2026 at 10:14\u202fAM Ada wrote:',
    'Wed Dec 2 09:14:00 2026 +0000',
    'Wed Dec 02 2026 04:14:00 GMT-0500 (Eastern Standard Time)',
    '2026-12-02T09:14:00.000Z',
    '2 Dec 4:14am est',
    '2026-12-02 17:14 (Asia/Shanghai)',
    'mié, 2 dic 2026, 10:14',
    '1796202840',
  ],
  '2026-12-04T17:00:00': [
    'Fri 4 Dec 5pm',
    'Dec 4 5 PM',
    '5pm Friday, Dec 4',
    '4.12. 17 Uhr',
    '11am EST on Dec 4',
  ],
  '2026-12-04T12:00:00': ['4 Dec, noon', 'noon on 2026-12-04', '4 Dec 12pm'],
  '2026-12-07T23:59:00': ['1 week', 'a week', '1w', 'One Week', 'a 7-day extension', '1 Woche'],
  '2026-12-09T23:59:00': ['1 week 2 days', '1w2d', 'a week and two days'],
  '2026-12-02T23:59:00': ['two days', '+2d', '2 more days', 'forty-eight hours', '48:00:00'],
  '2026-12-02T11:59:00': ['1d 12h', '1 day 12 hours', '1.5 days', '1,5 Tage', 'a day and a half'],
  '2026-12-01T01:29:00': ['90 min', '1h 30m', 'one and a half hours'],
};

it.each(
  Object.entries(spellingsByDeadline).flatMap(([due, texts]) => texts.map((text) => [text, due])),
)('%s extends the deadline to %s, in a command or a roster', (text, due) => {
  const extension = parseExtension(text, rules);
  expect(getExtendedDueMs(rules.dueMs, extension)).toBe(Date.parse(`${due}+01:00`));
  expect(parseCell(text)).toEqual(extension);
});

it.each([
  ['01/02/2027', 'Mon 1 Feb 2027 or Sat 2 Jan 2027'],
  ['12/5', 'Sat 5 Dec 2026 or Wed 12 May 2027'],
  ['Fri 5 Dec', 'Sat 5 Dec 2026 or Fri 4 Dec 2026'],
  ['Thurs, 5 Dec 2026 10:00', 'Sat 5 Dec 2026 or Thu 3 Dec 2026'],
  ['3', '3 days or 3 hours'],
  ['Dec 5 at 5', 'unclear what "5" means'],
  ['before 5 Dec', 'unclear what "before" means'],
  ['5 Dec or 6 Dec', 'unclear what'],
  ['5 Dec 5pm XT', 'unclear what "XT" means'],
  ['5 Dec 2026 12:00 midnight', 'unclear what "midnight" means'],
  ['5 Dec AT', 'unclear what "AT" means'],
  ...[
    'Friday',
    'tomorrow',
    '31 Nov',
    '2 business days',
    '-2d',
    '1m',
    '2-3 days',
    '9999999999999d',
  ].map((text) => [text, "isn't a valid extension"]),
])('%s is rejected with "%s"', (text, message) => {
  expect(() => parseExtension(text, rules)).toThrow(message);
  expect(() => parseCell(text)).toThrow(message);
});

it('rejects a mistyped year in a command, but accepts an extension without end', () => {
  expect(() => parseExtension('2027-12-05', rules)).toThrow('year looks mistyped');
  expect(parseCell('2027-12-05 18:00')).toEqual({ untilMs: Date.parse('2027-12-05T17:00Z') });
  expect(parseExtension('2099-01-01 18:00', rules)).toEqual(parseCell('2099-01-01 18:00'));
});

it("rejects a date before the deadline, except in a roster, where it may be an earlier week's", () => {
  expect(() => parseExtension('20 Nov', rules)).toThrow('is not after the deadline');
  expect(parseCell('20 Nov')).toEqual({ untilMs: Date.parse('2026-11-20T23:59:59+01:00') });
});
