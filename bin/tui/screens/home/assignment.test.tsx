import { afterEach, expect, it } from 'vitest';
import { readAssignment } from '../../../../classroom/index.ts';
import { itemsOf } from '../../../../learner/outline/outline.ts';
import { assign } from '../../../../learner/plan/follow-assignment.ts';
import { fixtureOutline } from '../../fixture/outline.ts';
import { begunProgress } from '../../fixture/ports.ts';
import { begunRecord } from '../../fixture/records.ts';
import { type Play, play, small } from '../../testing/play.tsx';

let stage: Play;
afterEach(() => stage.end());

const catalog = itemsOf(fixtureOutline).flatMap((item) =>
  item.kind === 'exercise' ? [item.exercise] : [],
);

async function playWith(exercise: string, now: string): Promise<Play> {
  const given = { title: 'Week 4', exercises: { [exercise]: 12 }, due: '2027-01-15T12:00Z' };
  const assignment = await readAssignment({ text: JSON.stringify(given), path: '' }, catalog);
  const outline = assign(fixtureOutline, assignment, Date.parse(now));
  return play({ outline, progress: begunProgress }, small);
}

it('the map has the assignment with its deadline and what is left, and c follows it', async () => {
  stage = await playWith('apiserver/registry', '2027-01-10');
  const map = await stage.picture();
  expect(map).toMatch(/assignment .* 0 of 12 points/);
  expect(map).toMatch(/Assignment due .* Jan.*1 exercise left/);
  expect(map).not.toContain('Watching');
  stage.press('c');
  expect((await stage.picture()).split('\n')[0]).toContain('Optimistic concurrency');
});

it('the map offers hand-in when all exercises pass', async () => {
  stage = await playWith('etcd/mvcc-store', '2027-01-10');
  expect(await stage.picture()).toContain('To submit it: npx course hand-in');
});

it('long after the deadline, the map has the core path again', async () => {
  stage = await playWith('apiserver/registry', '2027-03-01');
  expect(await stage.picture()).toMatch(/The core path.*Assignment was due/s);
});

it.each([
  ['tests', 3.6],
  ['steps', 0],
  ['exercises', 0],
])(
  'by %s, the exercise shows the points of the assignment and no others',
  async (count, earned) => {
    const id = 'etcd/mvcc-store';
    const text = JSON.stringify({ exercises: { [id]: 12 }, count });
    const outline = assign(fixtureOutline, await readAssignment({ text, path: '' }, catalog), 0);
    const progress = {
      ...begunProgress,
      exercises: {},
      place: { screen: 'exercise', id },
    } as const;
    stage = play({ outline, progress, untouched: true }, small);
    stage.ports.save();
    stage.ports.verdict(begunRecord);
    const picture = await stage.picture();
    expect(picture.match(/[\d.]+ of +\d+ points/g)).toEqual([`${earned} of 12 points`]);
  },
);
