import { expect, it } from 'vitest';
import { isLate } from './doubts.ts';

const markedLate = { person: { extension: null }, attempts: [{ late: true, time: null }] };
const rule = { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100 };

// Only who has a penalty is asked about, so a wrong "no" would be a zero in silence.
it.each([
  [{}, true],
  [{ percentPerDay: 0, closesAfterDays: 0 }, true],
  [{ atMostPercent: 0 }, false],
])('work marked late without a time has the penalty of the gradebook: %j', (changed, has) => {
  const assignment = { dueMs: Date.UTC(2020, 10, 20), late: { ...rule, ...changed } };
  expect(isLate(markedLate as never, assignment as never)).toBe(has);
});
