import { describe, expect, it } from 'vitest';
import type { Override } from '../../store/adjustments.ts';
import { FakeClass, rulesWithDeadline } from '../../testing/fake-class.ts';
import type { FakeFile } from '../../testing/fake-teams.ts';

const roster = 'Red: ada ben, Blue: cy, Green: dee';
const joined = 'Red: ada ben cy, Green: dee';
const uploads = ['ada.zip', 'cy.zip'];

const listQuestions = async (week: FakeClass) => (await week.gradebook()).questions;

describe('two marked teams that become one', () => {
  async function joinMarkedTeams(points: number = 7, fields: Partial<Override> = {}) {
    const week = await FakeClass.open(roster, uploads);
    await week.override('Red', points, fields);
    await week.override('Blue', 5);
    await week.regrade(joined, uploads, ['authors=roster']);
    return week;
  }

  it('get one question, which offers each mark or none', async () => {
    expect(await listQuestions(await joinMarkedTeams())).toEqual([
      {
        about: 'points',
        learners: ['ada', 'ben', 'cy'],
        exercises: ['etcd/watch'],
        text: expect.stringContaining(
          'You gave 7 points in etcd/watch to "ada.zip" and 5 points in etcd/watch to "cy.zip"',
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

  it("are asked about member by member if --team would replace a teammate's own points", async () => {
    const week = await joinMarkedTeams();
    await week.override('ben', 9);
    const questions = await listQuestions(week);
    expect(questions.map(({ learners }) => learners)).toEqual([['ada'], ['cy']]);
    expect(questions[1]!.remedy).toContain('override cy etcd/watch none --out');
  });

  it('get one question without a team on the roster too', async () => {
    const week = await joinMarkedTeams();
    await week.regrade('ada ben cy dee', uploads, ['ada.zip=ada,cy', 'cy.zip=ada,cy']);
    expect(await listQuestions(week)).toMatchObject([{ learners: ['ada', 'cy'] }]);
  });

  it.each([
    [10, null, '10 --reason review --no'],
    [11, null, '11 --reason review --bonus'],
    [10, 100, '100% --reason review --no'],
    [11, 110, '110% --reason review --bonus'],
  ])('are offered %i of 10 points (%j percent) as typed', async (points, percent, command) => {
    const [question] = await listQuestions(await joinMarkedTeams(points, { percent }));
    expect(question!.remedy.replaceAll("'", '')).toContain(`etcd/watch ${command}`);
  });

  it('are offered a bonus in percent as a bonus, even if the exercise is worth more by now', async () => {
    const [question] = await listQuestions(await joinMarkedTeams(6, { percent: 120, worth: 5 }));
    expect(question!.remedy).toMatch(/120%.* --bonus/);
  });

  it("don't share their question with two other teams", async () => {
    const week = await FakeClass.open('A: ada, B: ben, C: cy, D: dee', ['ada', 'ben', 'cy', 'dee']);
    for (const [points, team] of ['A', 'B', 'C', 'D'].entries()) await week.override(team, points);
    await week.regrade('A: ada ben, C: cy dee', undefined, ['authors=roster']);
    const asked = (await listQuestions(week)).map(({ learners }) => learners.join(' '));
    expect(asked).toEqual(['ada ben', 'cy dee']);
  });
});

it('asks about two extensions, but only if lateness costs points', async () => {
  const week = await FakeClass.open(roster, uploads);
  await week.extend('Red', 2);
  await week.extend('Blue', 3);
  await week.regrade(joined, uploads, ['authors=roster']);
  const [question] = await listQuestions(week);
  expect(question).toMatchObject({ about: 'extension', exercises: ['etcd/watch'] });
  expect(question!.text).toContain('the extensions "2d" and "3d"');
  expect(question!.remedy.match(/(?<=class extend ).*/g)).toEqual(
    ['2d', '3d', 'none'].map((time) => `ada ${time} --team --out FOLDER`),
  );
  await week.store.data.facts.set('rules', { ...rulesWithDeadline, late: null });
  expect(await listQuestions(week)).toEqual([]);
});

describe('the question about authors', () => {
  async function moveUploader(): Promise<FakeClass> {
    const week = await FakeClass.open(roster, uploads);
    await week.override('Red', 7);
    await week.extend('Red', 2);
    await week.regrade('Red: ben, Blue: ada cy, Green: dee');
    return week;
  }

  it('lists each upload with its possible authors, points and extension', async () => {
    const [question, ...others] = await listQuestions(await moveUploader());
    expect(others).toEqual([]);
    expect(question).toMatchObject({ about: 'authors', learners: ['ada', 'ben', 'cy'] });
    const lines = question!.remedy.split('\n').filter((line) => !line.includes('Totals:'));
    expect(lines.slice(1, 8)).toEqual([
      'ada.zip, which ada sent before moving from "Red" to "Blue", with 7 points in etcd/watch:',
      expect.stringMatching(/--answer '?ada.zip=saved'? +ada and ben \(as before\)/),
      "  --answer 'ada.zip=Blue (team)'  ada and cy (as the roster says)",
      "  --answer 'ada.zip=ben'  ben (the former team, as it is now)",
      'Red (no files), with the extension "2d":',
      "  --answer 'Red (no files)=saved'  ada and ben (as before)",
      "  --answer 'Red (no files)=ben'  ben (as the roster says)",
    ]);
  });

  it('shows the totals that each answer leads to', async () => {
    const uploads = [
      { name: 'cy.zip', points: 4 },
      { name: 'ada.zip', points: 9 },
    ];
    const week = await FakeClass.open(roster, uploads);
    await week.regrade('Red: ben, Blue: ada cy, Green: dee');
    const [question] = await listQuestions(week);
    expect(question!.remedy.match(/(?<=Totals: ).*/g)).toEqual([
      '9 for ben and ada; 4 for cy',
      '9 for ada and cy; 0 for ben',
      '9 for ben; 4 for ada and cy',
    ]);
  });

  it("doesn't hold a student whom the teacher has given points of her own", async () => {
    const week = await moveUploader();
    await week.override('ben', 4);
    expect(await week.readPoints()).toEqual({ ada: 'held', ben: 4, cy: 'held' });
  });

  it("isn't asked about an extension that was taken back", async () => {
    const week = await FakeClass.open(roster);
    await week.extend('ada --team', 2);
    await week.extend('ada --team', null);
    await week.regrade('Red: ben, Blue: ada cy, Green: dee');
    expect(await listQuestions(week)).toEqual([]);
  });
});

describe('partial credit of 5, and then a resubmission', () => {
  async function resubmit(name: string, file: Partial<FakeFile>): Promise<FakeClass> {
    const week = await FakeClass.open('Red: ada ben', [{ name: 'ada.zip', points: 2 }]);
    await week.override(name, 5);
    await week.upload({ name: 'ada-2.zip', ...file });
    return week;
  }

  it.each([
    ['ada', { ada: 'held' }, { ada: 5 }],
    ['Red', { ada: 'held', ben: 'held' }, { ada: 5, ben: 5 }],
  ])(
    'for %s waits if that earns more, until it is set again or removed',
    async (name, held, kept) => {
      for (const points of [5, null]) {
        const week = await resubmit(name, { points: 10 });
        expect(await week.readPoints()).toEqual(held);
        expect((await listQuestions(week))[0]!.text).toMatch(/5 points.*"ada-2.zip".*earns 10/);
        await week.override(name, points);
        expect(await week.readPoints()).toEqual(points ? kept : {});
      }
    },
  );

  it.each<[string, Partial<FakeFile>]>([
    ['earns less', { points: 4 }],
    ['earns the same', { points: 5 }],
    ['earns less after its late penalty', { points: 6, daysLate: 3 }],
  ])('stays if that %s', async (_, file) => {
    expect(await (await resubmit('Red', file)).readPoints()).toEqual({ ada: 5, ben: 5 });
  });

  it('stays if it lowered the score of a file that is handed in again unchanged', async () => {
    const file = { name: 'ada.zip', code: 'copied', points: 10 };
    const week = await FakeClass.open('Red: ada ben', [file]);
    await week.override('Red', 5);
    await week.upload({ ...file, name: 'ben.zip' });
    expect(await week.readPoints()).toEqual({ ada: 5, ben: 5 });
  });

  it('waits if work by other authors counts, even though that earns less', async () => {
    const week = await FakeClass.open('ada ben', ['ada+ben.zip']);
    await week.override('ada --team', 5);
    await week.upload({ name: 'ada.zip', points: 3 });
    expect(await week.readPoints()).toEqual({ ada: 'held', ben: 5 });
  });
});
