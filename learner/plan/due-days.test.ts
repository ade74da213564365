import { expect, it } from 'vitest';
import { listDueDays } from './due-days.ts';

it('postpones later weeks for holidays, skipping each week only once', () => {
  const holidays = ['2026-12-21', '2026-12-27', '2027-01-01'];
  expect(listDueDays(3, { start: '2026-12-14', period: 'week', holidays })).toEqual([
    '2026-12-20',
    '2027-01-10',
    '2027-01-17',
  ]);
});

it('skips only the given days of a workshop', () => {
  const holidays = ['2027-03-06', '2027-03-07'];
  expect(listDueDays(3, { start: '2027-03-05', period: 'day', holidays })).toEqual([
    '2027-03-05',
    '2027-03-08',
    '2027-03-09',
  ]);
});

it.each(['2027-01-10', '2027-02-01'])('rejects a holiday outside the term: %s', (holiday) => {
  const calendar = { start: '2027-01-11', period: 'week', holidays: [holiday] } as const;
  expect(() => listDueDays(3, calendar)).toThrow('outside the term');
});
