import { expect, it } from 'vitest';
import { computeGroupPoints } from './group-points.ts';
import { type ScoringMode, scoreFraction } from './scoring.ts';

const exercise = { points: { A: 20, B: 30, C: 50 }, steps: { First: ['A', 'B'], Second: ['C'] } };

/** Builds a record from patterns: `++-` is a group whose third test fails. */
function createRecord(groups: Readonly<Record<string, string>>) {
  const tests = Object.entries(groups).flatMap(([group, pattern]) =>
    [...pattern].map((char) => ({ group, status: char === '+' ? 'passed' : 'failed' })),
  );
  return { exercise: 'my/own', tests, groups: computeGroupPoints(exercise.points, tests) };
}

const oneFailing = createRecord({ A: '++', B: '++-', C: '+' });

it.each<[ScoringMode, number]>([
  ['tests', 0.9],
  ['steps', 0.5],
  ['exercises', 0],
])('by %s, one failing test scores %d, a pass 1, and no record 0', (mode, share) => {
  expect(scoreFraction(mode, exercise, oneFailing)).toBe(share);
  expect(scoreFraction(mode, exercise, createRecord({ A: '+', B: '+', C: '+' }))).toBe(1);
  expect(scoreFraction(mode, exercise, null)).toBe(0);
});

it.each<[ScoringMode, string, number, number]>([
  ['steps', 'B', 30, 1],
  ['steps', 'B', 10, 0.6],
  ['steps', 'B', 0, 0.5],
  ['steps', 'C', 40, 0.4],
  ['exercises', 'B', 30, 1],
  ['exercises', 'B', 10, 0.1],
  ['tests', 'B', 10, 0.8],
])('by %s, group %s with %d manual points scores %d', (mode, group, points, share) => {
  expect(scoreFraction(mode, exercise, oneFailing, [{ group, points }])).toBe(share);
});

it("doesn't count an exercise as passed if it crashed after its last test", () => {
  const crashed = { ...createRecord({ A: '+', B: '+', C: '+' }), problem: {} };
  expect(scoreFraction('exercises', exercise, crashed)).toBe(0);
});

it('treats a group that is in no current step as its own step', () => {
  const current = { points: { D: 100 } };
  expect(scoreFraction('steps', current, oneFailing)).toBe(0.7);
});
