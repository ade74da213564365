import { describe, expect, it } from 'vitest';
import type { Override } from '../../store/adjustments.ts';
import { FakeClass } from '../../testing/fake-class.ts';
import { settleOverrides } from './settle-changes.ts';

const roster = 'Red: ada ben, Blue: cy';
const uploads = ['ada.zip', 'cy.zip'];
const held = { ada: 'held', ben: 'held', cy: 'held' };

/** Moves Cy to Red, and says that all three wrote both uploads. */
const join = (week: FakeClass) => week.regrade('Red: ada ben cy', undefined, ['authors=roster']);

/** Runs commands such as `Red 7, ada none, join`. */
async function runSteps(
  steps: string,
  run: (week: FakeClass, name: string, value: number | null) => Promise<unknown>,
): Promise<FakeClass> {
  const week = await FakeClass.open(roster, uploads);
  for (const step of steps.split(', ')) {
    const [name, value] = step.split(' ');
    if (step === 'join') await join(week);
    else await run(week, name!, value === 'none' ? null : Number(value));
  }
  return week;
}

describe('manual points', () => {
  it.each([
    ["a member's own beat the team's", 'Red 7, ada 9', { ada: 9, ben: 7 }],
    ["the team's replace a member's own", 'ada 9, Red 7', { ada: 7, ben: 7 }],
    ["the team's newer ones replace its older ones", 'Red 7, Red 8', { ada: 8, ben: 8 }],
    ["replaced own ones don't come back", 'ada 9, Red 7, Red 8', { ada: 8, ben: 8 }],
    ['removing them for the team removes all', 'Red 7, ada 9, Red none', {}],
    ["removing a member's own restores the team's", 'Red 7, ada 9, ada none', { ada: 7, ben: 7 }],
    ["removing the team's for one member makes an exception", 'Red 7, ada none', { ben: 7 }],
    ["that exception ignores a teammate's own", 'Red 7, ben 9, ada none', { ben: 9 }],
    ['a newcomer keeps her own', 'cy 9, Red 7, join', { ada: 7, ben: 7, cy: 9 }],
    ['two different marks hold the grade', 'Red 7, Blue 5, join', held],
    ['two equal marks count', 'Red 7, Blue 7, join', { ada: 7, ben: 7, cy: 7 }],
    ['a removed mark is no rival', 'Red 7, Blue 5, Blue none, join', { ada: 7, ben: 7, cy: 7 }],
    ['a new mark settles two', 'Red 7, Blue 5, join, Red 6', { ada: 6, ben: 6, cy: 6 }],
    ['and they stay settled', 'Red 7, Blue 5, join, Red 6, Red 4', { ada: 4, ben: 4, cy: 4 }],
    ['removing them settles two', 'Red 7, Blue 5, join, Red none', {}],
    ["a member's own settle only her grade", 'Red 7, Blue 5, join, cy 6', { ...held, cy: 6 }],
  ])('%s: %s', async (_, steps, expected) => {
    const week = await runSteps(steps, (one, name, points) => one.override(name, points));
    expect(await week.readPoints()).toEqual(expected);
  });

  it.each<[string, Partial<Override>, Partial<Override>]>([
    ['only one takes the late penalty', { beforeLateness: true }, {}],
    ['they are for different test groups', { group: 'a' }, { group: 'b' }],
    ['one is for a test group', { group: 'a' }, {}],
  ])("two teams' equal points hold the grade if %s", async (_, red, blue) => {
    const week = await FakeClass.open(roster, uploads);
    await week.override('Red', 7, red);
    await week.override('Blue', 7, blue);
    await join(week);
    expect(await week.readPoints()).toEqual(held);
  });

  it('a half that was marked after a split holds the grade when the team reunites', async () => {
    const week = await FakeClass.open(roster, ['ada.zip', 'ben.zip']);
    await week.override('Red', 7);
    await week.regrade('Pink: ada, Red: ben, Blue: cy', undefined, ['authors=roster']);
    await week.override('Pink', 5);
    await week.regrade(roster, undefined, ['authors=roster']);
    expect(await week.readPoints()).toEqual({ ada: 'held', ben: 'held' });
  });

  async function listAdasPoints(week: FakeClass): Promise<string[]> {
    const { active } = settleOverrides(await week.store.data.listCurrentChanges('overrides'));
    return active
      .filter(({ learner }) => learner === 'ada')
      .map(({ group, points }) => `${group ?? 'all'} ${points}`)
      .sort();
  }

  it('one team can have points for the exercise and for several test groups', async () => {
    const week = await FakeClass.open(roster, uploads);
    await week.override('Red', 7);
    await week.override('Red', 1, { group: 'a' });
    await week.upload('ben.zip');
    await week.override('Red', 2, { group: 'b' });
    expect(await listAdasPoints(week)).toEqual(['a 1', 'all 7', 'b 2']);
  });

  it('points for the exercise settle two marks for a test group', async () => {
    const week = await FakeClass.open(roster, uploads);
    await week.override('Red', 1, { group: 'a' });
    await week.override('Blue', 2, { group: 'a' });
    await join(week);
    await week.override('Red', 3, { group: 'b' });
    expect(await week.readPoints(), 'another group settles nothing').toEqual(held);
    await week.override('Red', 6);
    expect(await week.readPoints()).toEqual({ ada: 6, ben: 6, cy: 6 });
    expect((await week.gradebook()).questions).toEqual([]);
  });
});

describe('extensions, in days', () => {
  const extend = (steps: string) => runSteps(steps, (week, name, days) => week.extend(name, days));

  it.each([
    ["the team's doesn't shorten a member's own", 'ada 5, Red 2', { ada: '5d', ben: '2d' }],
    ["the team's lengthens a member's own", 'ada 1, Red 2', { ada: '2d', ben: '2d' }],
    ['a member can be given a shorter one', 'Red 2, ada 1', { ada: '1d', ben: '2d' }],
    ['her own can be shortened too', 'Red 2, ada 5, ada 1', { ada: '1d', ben: '2d' }],
    ['a team can be given a shorter one', 'Red 5, Red 2', { ada: '2d', ben: '2d' }],
    ["removing the team's leaves a member's own", 'ada 1, Red 2, Red none', { ada: '1d' }],
    ["removing her own restores the team's", 'Red 2, ada 5, ada none', { ada: '2d', ben: '2d' }],
    ["removing the team's for one member makes an exception", 'Red 2, ada none', { ben: '2d' }],
    ["that exception ignores a teammate's own", 'Red 2, ben 5, ada none', { ben: '5d' }],
  ])('%s: %s', async (_, steps, expected) => {
    const week = await extend(steps);
    expect(await week.readExtensions()).toEqual(expected);
    expect((await week.gradebook()).questions).toEqual([]);
  });

  it("a new one replaces the old team's, even after that team has split", async () => {
    const week = await FakeClass.open(roster, ['ada.zip', 'ben.zip']);
    await week.extend('Red', 5);
    await week.regrade('Red: ada, Blue: ben cy', undefined, ['authors=saved']);
    await week.extend('Red', 2);
    expect(await week.readExtensions()).toEqual({ ada: '2d', ben: '5d' });
    expect((await week.gradebook()).questions).toEqual([]);
  });

  it.each([
    ['Red 2, Blue 3, join', ['ada', 'ben', 'cy']],
    ['ben 5, Red 2, Blue 3, join', ['ada', 'cy']],
    ['Red 2, Blue 2, join', []],
    ['Red 2, Blue 3, join, Red 1', []],
  ])('after %s, the teacher is asked about %j', async (steps, asked) => {
    const { questions } = await (await extend(steps)).gradebook();
    expect(questions.flatMap(({ learners }) => learners)).toEqual(asked);
  });

  it("the team's doesn't shorten one from the roster, and the teacher is told who got it", async () => {
    const week = await FakeClass.open(roster);
    week.details = { ada: { extension: { days: 5 } } };
    await week.regrade(roster);
    expect(await week.extend('Red', 2)).toEqual(['ben']);
    expect(await week.readExtensions()).toEqual({ ben: '2d' });
    expect(await week.extend('Red', 5)).toEqual(['ada', 'ben']);
    expect(await week.readExtensions()).toEqual({ ada: '5d', ben: '5d' });
    expect(await week.extend('ada', null)).toEqual(['ada']);
  });
});

describe('overall comments, by number', () => {
  it.each([
    ["a member's own beats the team's", 'Red 1, ada 2', { ada: '2', ben: '1' }],
    ["the team's replaces a member's own", 'ada 1, Red 2', { ada: '2', ben: '2' }],
    ["the team's can be deleted", 'Red 1, Red none', {}],
    ["the team's can be deleted for one member", 'Red 1, ada none', { ben: '1' }],
    [
      'a joined team sees both',
      'Red 1, Blue 2, join',
      { ada: '1\n\n2', ben: '1\n\n2', cy: '1\n\n2' },
    ],
    ['it sees the same text once', 'Red 1, Blue 1, join', { ada: '1', ben: '1', cy: '1' }],
  ])('%s: %s', async (_, steps, expected) => {
    const week = await runSteps(steps, (one, name, n) => one.comment(name, n ? `${n}` : null));
    expect(await week.readComments()).toEqual(expected);
  });
});
