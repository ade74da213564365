import { expect, it } from 'vitest';
import { decideTime, decideTimes } from './decide-time.ts';
import type { TimeEvidence } from './time-evidence.ts';
import type { Deadline } from './upload-time.ts';

const day = (date: number) => Date.UTC(2020, 10, date);
const deadline: Deadline = {
  dueMs: day(10),
  late: { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100 },
  extension: null,
};
const marked = (isLate: boolean): TimeEvidence => ({ marks: [{ by: 'platform', isLate }] });
const handIn = (date: number): TimeEvidence => ({ packedMs: day(date), handInMs: day(date) });
const folder = (date: number): TimeEvidence => ({ found: { ms: day(date), source: 'files' } });
const roster = (date: number, downloadedMs?: number): TimeEvidence => ({
  roster: { ms: day(date), detail: '', isWorksheet: false, isConfirmed: false },
  firstSeen: { dueMs: day(10), rosterMs: day(date), downloadedMs },
});

it.each<[string, TimeEvidence[], number | null, string, string?]>([
  ['a late mark that hand-in confirms', [marked(true), handIn(12)], 12, 'hand-in'],
  [
    'a late mark that hand-in contradicts',
    [marked(true), handIn(9)],
    null,
    'mark',
    'packed-on-time',
  ],
  ['a folder that may be a copy', [folder(15)], null, 'unknown'],
  ['a folder that was copied after grading', [folder(15), { previousMs: day(9) }], 9, 'files'],
  ["this week's time on a copied folder", [folder(15), roster(9)], 9, 'teacher'],
  ["last week's time on a late folder", [folder(15), roster(3)], 3, 'teacher', 'roster-is-far-off'],
  ["last week's time on a bare file", [roster(3, day(15))], 3, 'teacher', 'roster-is-far-off'],
  ["last week's time on punctual work", [folder(9), roster(3)], 3, 'teacher'],
  [
    'an early time on work that is marked late',
    [marked(true), roster(6)],
    6,
    'teacher',
    'roster-contradicts-mark',
  ],
  [
    'a late time on work that is marked punctual',
    [marked(false), roster(16)],
    16,
    'teacher',
    'roster-contradicts-mark',
  ],
  ['a mistyped year', [folder(9), roster(374)], 374, 'teacher', 'roster-is-far-off'],
])('decides on %s', (_, parts, date, ...[kind, asked]) => {
  const { ms, reason, question } = decideTime({ evidence: Object.assign({}, ...parts) }, deadline);
  expect([ms, reason.kind, question?.kind]).toEqual([date && day(date), kind, asked]);
});

it('moves older uploads back with a corrected one, but leaves newer ones alone', () => {
  const uploads = [8, 12, 13, 14].map((date) => ({
    evidence: handIn(date),
    correctedMs: date === 13 ? day(9) : undefined,
  }));
  expect(decideTimes(uploads, deadline).map(({ ms }) => ms)).toEqual([8, 9, 9, 14].map(day));
});
