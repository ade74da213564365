import { expect, it } from 'vitest';
import type { Goal } from '../../../../cluster/index.ts';
import { firstOutageId } from '../../../../exercises/index.ts';
import { markGoalReached, noProgress } from '../../../../learner/progress/progress-state.ts';
import { formatGoalList, suggestNextGoal } from './goal-list.ts';

const defaults = {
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
  { ...defaults, name: 'mill', title: 'The mill stands still', level: 'easy', cka: 'storage' },
  {
    ...defaults,
    name: 'inn',
    title: 'The inn is dark',
    level: 'easy',
    cka: 'storage',
    needs: ['helm'],
  },
  {
    ...defaults,
    name: 'ferry',
    title: 'The ferry waits'.padEnd(90, ' and waits'),
    level: 'hard',
    cka: 'networking',
    ckad: 'design',
  },
];
const player = { progress: markGoalReached(noProgress, 'mill', 1), lacking: ['helm' as const] };
const list = (domain?: string) => formatGoalList(goals, player, { width: 80 }, domain);

it("shows each goal's level, domain and status within 80 columns", () => {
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

it('suggests a goal that can run on this machine', () => {
  expect(list()).toContain('1 of 3 reached. Next: npx course cluster goal ferry');
});

it('suggests the goal after the one just played, and wraps around at the end', () => {
  const fresh = { progress: noProgress, lacking: [] };
  expect(goals.map((played) => suggestNextGoal(goals, fresh, played).split(' ').at(-1))).toEqual([
    'inn',
    'ferry',
    'mill',
  ]);
  expect(suggestNextGoal(goals, player, goals[0])).toContain('ferry');
});

it('suggests another outage after an outage, and then the hardest goals', () => {
  const outage = {
    ...defaults,
    title: '',
    level: 'hard',
    kind: 'outage',
    throwaway: true,
  } as const;
  const flood = { ...outage, name: 'flood' };
  const fire = { ...outage, name: 'fire' };
  const suggest = (progress: typeof noProgress) =>
    suggestNextGoal([...goals, flood, fire], { progress, lacking: [] }, fire);
  expect(suggest(noProgress)).toContain('flood');
  expect(suggest(markGoalReached(noProgress, 'flood', 1))).toContain('ferry');
});

it('lists one domain of either exam, and rejects an unknown domain', () => {
  expect(list('design')).toContain('0 of 1 reached. Next: npx course cluster goal ferry');
  expect(list('storage')).toContain('"Storage" is 10% of the CKA.');
  expect(() => list('disks')).toThrow('Unknown domain "disks".');
});

it('names the topics without saying which goal has them, and lists one on request', () => {
  const tagged = goals.map((goal) => (goal.name === 'inn' ? { ...goal, topics: ['GPUs'] } : goal));
  const all = formatGoalList(tagged, player, { width: 80 });
  expect(all.split('\n').filter((row) => row.includes('GPUs'))).toEqual([
    expect.not.stringContaining('inn'),
  ]);
  const found = formatGoalList(tagged, player, { width: 80 }, undefined, 'gpu');
  expect(found).toContain('0 of 1 reached. Next: npx course cluster goal inn');
  expect(() => formatGoalList(tagged, player, { width: 80 }, 'design', 'gpu')).toThrow('No goal');
});

it('lists outages in their own section, after all levels', () => {
  const flood: Goal = { ...defaults, name: 'flood', title: 'Flood', level: 'easy', kind: 'outage' };
  expect(formatGoalList([flood, ...goals], player, { width: 80 })).toMatch(
    /^Easy: 1 of 2.*Hard:.*\n\nOutages: 0 of 1 reached\n· flood /s,
  );
});

it('points to the first outage until it has been reached', () => {
  const outage: Goal = {
    ...defaults,
    name: firstOutageId,
    title: '',
    level: 'hard',
    kind: 'outage',
  };
  const format = (progress: typeof noProgress) =>
    formatGoalList([...goals, outage], { progress, lacking: [] }, { width: 80 });
  expect(format(noProgress)).toContain('on call');
  expect(format(markGoalReached(noProgress, firstOutageId, 1))).not.toContain('on call');
});
