import { expect, it } from 'vitest';
import { withMessages } from '../../text/messages.ts';
import { describeHandIn, type HandInDetails, warnOfLatePenalty } from './describe-hand-in.ts';

it("stays English whatever the learner's language is", () => {
  const details: HandInDetails = {
    assignment: { title: 'Week 1', dueMs: null, count: 'tests', exercises: [] },
    from: '',
    parts: [],
    goals: { reached: [], notReached: [] },
    now: new Date(0),
    courseVersion: '1.0.0',
  };
  const german = { language: 'de', messages: { '{earned} of {worth} points': '{earned} Punkte' } };
  expect(withMessages(german, () => describeHandIn(details).text)).toContain(
    'You have 0 of 0 points.',
  );
});

it('warns about replacing an upload only once a late penalty applies', () => {
  const late = { percentPerDay: 10, graceMinutes: 15, atMostPercent: 100 };
  const assignment = { dueMs: 0, late, timeZone: 'UTC' };
  const afterGrace = new Date(16 * 60_000);
  expect(warnOfLatePenalty(assignment, afterGrace)).toMatch(/loses 10%.*can lower your grade/);
  expect(warnOfLatePenalty(assignment, new Date(15 * 60_000))).toBeNull();
  expect(warnOfLatePenalty({ ...assignment, late: null }, afterGrace)).toBeNull();
  expect(warnOfLatePenalty({ ...assignment, dueMs: null }, afterGrace)).toBeNull();
});
