import { describe, expect, it } from 'vitest';
import { computeGroupPoints, findBlockingTests, listGroupPoints } from './group-points.ts';

/** Builds tests from patterns of passes and failures: `createTests({ Put: '+-', Get: '+' })`. */
function createTests(groups: Record<string, string>) {
  return Object.entries(groups).flatMap(([group, pattern]) =>
    [...pattern].map((char) => ({ group, status: char === '+' ? 'passed' : 'failed' })),
  );
}

describe("a group's points", () => {
  const earned = (pattern: string, worth = 10) =>
    computeGroupPoints({ Put: worth }, createTests({ Put: pattern }))[0]!.earned;

  it('are shared among its tests once the first one passes', () => {
    expect(earned('++++')).toBe(10);
    expect(earned('+++-')).toBe(7);
    expect(earned('+---')).toBe(2);
  });

  it('are zero if the first test fails, whatever else passes', () => {
    expect(earned('-+++')).toBe(0);
  });

  it('are never full if a test fails', () => {
    expect(earned(`${'+'.repeat(99)}-`, 1)).toBe(0);
  });

  it('are zero if no test ran', () => {
    expect(computeGroupPoints({ Put: 4 }, [])).toEqual([{ group: 'Put', earned: 0, worth: 4 }]);
  });
});

describe('an old record without group points', () => {
  const record = (exercise: string, groups: Record<string, string>) => ({
    exercise,
    tests: createTests(groups),
  });

  it('is scored all-or-nothing per group, using the legacy points', () => {
    const old = record('controllers/node-lifecycle', { Monitor: '++', 'Rate limiting': '+-' });
    expect(listGroupPoints(old, { 'Rate limiting': 99 })).toEqual([
      { group: 'Monitor', earned: 20, worth: 20 },
      { group: 'Rate limiting', earned: 0, worth: 14 },
    ]);
  });

  it('uses the current points if the exercise has no legacy points', () => {
    expect(listGroupPoints(record('my/own', { Put: '+' }), { Put: 5 })).toEqual([
      { group: 'Put', earned: 5, worth: 5 },
    ]);
  });
});

it('reports a first test as blocking only if another test in its group passes', () => {
  const blocking = { group: 'A', status: 'failed' };
  const others = [
    { group: 'A', status: 'passed' },
    { group: 'B', status: 'failed' },
    { group: 'C', status: 'passed' },
    { group: 'C', status: 'failed' },
  ];
  expect(findBlockingTests([blocking, ...others])).toEqual([blocking]);
});
