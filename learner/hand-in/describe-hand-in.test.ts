import { expect, it } from 'vitest';
import { withMessages } from '../../text/messages.ts';
import { describeHandIn, type HandInDetails } from './describe-hand-in.ts';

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
