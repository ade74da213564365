import { describe, expect, it } from 'vitest';
import { earnPoints, findBlockingTests, listGroupPoints } from './group-points.ts';

/** Tests of two groups, told by signs: `earned({ Put: '+-', Get: '+' })`. */
function made(groups: Record<string, string>) {
  return Object.entries(groups).flatMap(([group, signs]) =>
    [...signs].map((sign) => ({ group, status: sign === '+' ? 'passed' : 'failed' })),
  );
}

describe('the points of a group', () => {
  const earned = (signs: string, worth = 10) =>
    earnPoints({ Put: worth }, made({ Put: signs }))[0]!.earned;

  it('are shared among its tests once the first one passes, which is the plain case', () => {
    expect(earned('++++')).toBe(10);
    expect(earned('+++-')).toBe(7);
    expect(earned('+---')).toBe(2);
  });

  it('are none without the plain case, whatever else passes', () => {
    expect(earned('-+++')).toBe(0);
  });

  it('are never all with one test failed', () => {
    expect(earned(`${'+'.repeat(99)}-`, 1)).toBe(0);
  });

  it('are none where no test ran', () => {
    expect(earnPoints({ Put: 4 }, [])).toEqual([{ group: 'Put', earned: 0, worth: 4 }]);
  });
});

describe('an old record, which says nothing of its groups', () => {
  const record = (exercise: string, groups: Record<string, string>) => ({
    exercise,
    tests: made(groups),
  });

  it('keeps what it earned: all of a group or nothing, by the points of then', () => {
    const old = record('controllers/node-lifecycle', { Monitor: '++', 'Rate limiting': '+-' });
    expect(listGroupPoints(old, { 'Rate limiting': 99 })).toEqual([
      { group: 'Monitor', earned: 20, worth: 20 },
      { group: 'Rate limiting', earned: 0, worth: 14 },
    ]);
  });

  it('of an exercise that was not there then is told by its points of today', () => {
    expect(listGroupPoints(record('my/own', { Put: '+' }), { Put: 5 })).toEqual([
      { group: 'Put', earned: 5, worth: 5 },
    ]);
  });
});

it('a first test blocks the points of its group only where another test of it passes', () => {
  const blocking = { group: 'A', status: 'failed' };
  const others = [
    { group: 'A', status: 'passed' },
    { group: 'B', status: 'failed' },
    { group: 'C', status: 'passed' },
    { group: 'C', status: 'failed' },
  ];
  expect(findBlockingTests([blocking, ...others])).toEqual([blocking]);
});
