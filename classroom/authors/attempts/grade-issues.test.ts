import { expect, it } from 'vitest';
import { isLate } from './grade-issues.ts';

const markedLate = {
  person: { extension: null },
  attempts: [{ evidence: { marks: [{ by: 'platform', isLate: true }] } }],
};
const rule = { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100 };

// Only students with a penalty are asked about, so a false negative would silently give someone a
// zero.
it.each([
  [{}, true],
  [{ percentPerDay: 0, closesAfterDays: 0 }, true],
  [{ atMostPercent: 0 }, false],
])(
  'agrees with the gradebook on work that is marked late without a time: %j',
  (overrides, expected) => {
    const assignment = { dueMs: Date.UTC(2020, 10, 20), late: { ...rule, ...overrides } };
    expect(isLate(markedLate as never, assignment as never)).toBe(expected);
  },
);
