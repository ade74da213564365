import { expect, it } from 'vitest';
import type { Override } from '../store/adjustments.ts';
import { FakeClass, rulesWithDeadline } from '../testing/fake-class.ts';

const roster = 'Red: ada ben, Blue: cy, Green: dee';
const joined = 'Red: ada ben cy, Green: dee';
const uploads = ['ada.zip', 'cy.zip'];

/** Marks two teams, which then become one. */
async function joinMarkedTeams(points: number = 7, fields: Partial<Override> = {}) {
  const week = await FakeClass.open(roster, uploads);
  await week.override('Red', points, fields);
  await week.override('Blue', 5);
  await week.regrade(joined);
  return week;
}

const listQuestions = async (week: FakeClass) => (await week.gradebook()).questions;

it('asks once for a team with two marks, and offers each mark or none', async () => {
  expect(await listQuestions(await joinMarkedTeams())).toEqual([
    {
      about: 'points',
      learners: expect.arrayContaining(['ada', 'ben', 'cy']),
      exercises: ['etcd/watch'],
      text: expect.stringContaining(
        'You gave 7 points for etcd/watch to "Red" and 5 points for etcd/watch to "Blue"',
      ),
      remedy: [
        'Run one of these, or set another value:',
        '  npx course class override ada etcd/watch 7 --reason review --no-late-penalty --team --out FOLDER',
        '  npx course class override ada etcd/watch 5 --reason review --no-late-penalty --team --out FOLDER',
        '  npx course class override ada etcd/watch none --team --out FOLDER',
      ].join('\n'),
    },
  ]);
});

it("asks member by member if --team would replace a teammate's own points", async () => {
  const week = await joinMarkedTeams();
  await week.override('ben', 9);
  const questions = await listQuestions(week);
  expect(questions.map(({ learners }) => learners)).toEqual([['ada'], ['cy']]);
  expect(questions[1]!.remedy).toContain('override cy etcd/watch none --out');
});

it('asks once for students who hand in together without a team on the roster', async () => {
  const week = await joinMarkedTeams();
  await week.regrade('ada ben cy dee', [...uploads, 'ada+cy.zip']);
  expect(await listQuestions(week)).toMatchObject([{ learners: ['ada', 'cy'] }]);
});

it.each([
  [10, null, '10 --reason review --no'],
  [11, null, '11 --reason review --bonus'],
  [10, 100, '100% --reason review --no'],
  [11, 110, '110% --reason review --bonus'],
])('offers %i of 10 points (%j percent) as they were typed', async (points, percent, command) => {
  const [question] = await listQuestions(await joinMarkedTeams(points, { percent }));
  expect(question!.remedy.replaceAll("'", '')).toContain(`etcd/watch ${command}`);
});

it('asks about two extensions, but only if lateness costs points', async () => {
  const week = await FakeClass.open(roster, uploads);
  await week.extend('Red', 2);
  await week.extend('Blue', 3);
  await week.regrade(joined);
  const [question] = await listQuestions(week);
  expect(question).toMatchObject({ about: 'extension', exercises: ['etcd/watch'] });
  expect(question!.text).toContain('the extension "2d" to "Red" and the extension "3d" to "Blue"');
  expect(question!.remedy.match(/(?<=class extend ).*/g)).toEqual(
    ['2d', '3d', 'none'].map((time) => `ada ${time} --team --out FOLDER`),
  );
  await week.store.data.facts.set('rules', { ...rulesWithDeadline, late: null });
  expect(await listQuestions(week)).toEqual([]);
});

it("asks about each former member of a team from 0.11.0, unless they've dropped the class", async () => {
  const week = await FakeClass.open('ada ben');
  const team = { name: 'Red', members: ['ada', 'ben', 'cy'] };
  const mark = { team, exercise: 'etcd/watch', points: 7, reason: '' };
  const copies = team.members.map((learner) => ({ ...mark, learner }));
  await week.store.data.adjustments.append('overrides', copies);
  expect(await listQuestions(week)).toMatchObject([{ learners: ['ada'] }, { learners: ['ben'] }]);
});

it('offers a bonus in percent as a bonus, even if the exercise is worth more by now', async () => {
  const [question] = await listQuestions(await joinMarkedTeams(6, { percent: 120, worth: 5 }));
  expect(question!.remedy).toMatch(/120%.* --bonus/);
});

it('asks each team its own question', async () => {
  const week = await FakeClass.open('A: ada, B: ben, C: cy, D: dee', ['ada', 'ben', 'cy', 'dee']);
  for (const [points, team] of ['A', 'B', 'C', 'D'].entries()) await week.override(team, points);
  await week.regrade('A: ada ben, C: cy dee');
  const asked = (await listQuestions(week)).map(({ learners }) => learners.join(' '));
  expect(asked).toEqual(['ada ben', 'cy dee']);
});
