import { expect, it } from 'vitest';
import type { Goal } from '../../../../cluster/index.ts';
import { markGoalReached, noProgress } from '../../../../learner/progress/progress-state.ts';
import { goalList, nextText } from './goal-list.ts';

const texts = {
  order: 0,
  kind: 'repair' as const,
  task: '',
  hints: [],
  explanation: '',
  exercises: [],
  lesson: '',
  objects: '',
};
const goals: Goal[] = [
  { ...texts, name: 'mill', title: 'The mill stands still', level: 'easy', cka: 'storage' },
  {
    ...texts,
    name: 'inn',
    title: 'The inn is dark',
    level: 'easy',
    cka: 'storage',
    needs: ['helm'],
  },
  {
    ...texts,
    name: 'ferry',
    title: 'The ferry waits'.padEnd(90, ' and waits'),
    level: 'hard',
    cka: 'networking',
    ckad: 'design',
  },
];
const player = { progress: markGoalReached(noProgress, 'mill', 1), lacking: ['helm' as const] };
const list = (domain?: string) => goalList(goals, player, { width: 80 }, domain);

it('shows level, domain and what is reached, in 80 columns', () => {
  expect(list().split('\n').slice(0, 7)).toEqual([
    'Easy: 1 of 2 reached',
    '✓ mill  storage         The mill stands still',
    '· inn   storage         The inn is dark',
    '    needs helm (missing on this computer)',
    '',
    'Hard: 0 of 1 reached',
    expect.stringMatching(/^· ferry networking {6}The ferry waits.{30,40}…$/),
  ]);
});

it('offers next a goal that this computer can play', () => {
  expect(list()).toContain('1 of 3 reached. Next: npx course cluster goal ferry');
});

it('suggests the goal after the one just played, and wraps around at the end', () => {
  const fresh = { progress: noProgress, lacking: [] };
  expect(goals.map((played) => nextText(goals, fresh, played).split(' ').at(-1))).toEqual([
    'inn',
    'ferry',
    'mill',
  ]);
  expect(nextText(goals, player, goals[0])).toContain('ferry');
});

it('lists one domain of either exam, and refuses an unknown one', () => {
  expect(list('design')).toContain('0 of 1 reached. Next: npx course cluster goal ferry');
  expect(list('storage')).toContain('"Storage" is 10% of the CKA.');
  expect(() => list('disks')).toThrow('Unknown domain "disks".');
});
