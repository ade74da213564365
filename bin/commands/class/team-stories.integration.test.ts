import { describe, expect, it } from 'vitest';
import { markedWeek, stories } from '../../../classroom/authors/authorship/testing/stories.ts';
import { defineSample } from '../../../test/support/nightly.ts';
import { fakeGradings, TeamWeek } from '../../testing/team-week.ts';

fakeGradings();

const five = 'roster Red: ada ben cy, Blue: dee eve';
const six = 'roster Red: ada ben, Blue: cy dee, Green: eve, fay';
const play = (story: string, rules?: object) => TeamWeek.create(rules).play(story);

// The fake class runs them all in the first tier. The sample has those that once went wrong.
const getOptions = defineSample(Object.keys(stories), [
  'the uploader leaves her team',
  "a newcomer uploaded her old team's marked work",
  "the first grading has next week's teams, and the teacher trusts the signatures",
  'two uploaders swap teams, and the teacher takes that back',
]);

for (const [title, story] of Object.entries(stories)) {
  it(`gives the right grades if ${title}`, getOptions(title), async () => {
    await play(story);
  });
}

it.each([
  ['ada', 'ben'],
  ['ben', 'ada'],
])("doesn't make %s's work late if %s uploads a copy after the deadline", async (first, second) => {
  const uploads = `upload ${first} 10 copy; upload ${second} 10 copy 3 days late`;
  await play(`roster Red: ada ben; ${uploads}; grade; expect 10 10`, { attempts: 'last' });
});

it("asks whose work it is if the uploader drops the class before it's first graded", async () => {
  const week = await play('roster Red: ben, Blue: cy dee; upload ada 10; upload cy 4');
  expect((await week.gradeFirst('--groups', 'teams')).out).toContain("'ada.zip=Red (team)'");
  expect(await week.readGrades()).toBe('? 4 4');
  await week.play('grade ada.zip=ben; expect 10 4 4');
});

it('asks whose work it is if a file is named after another team than its sender', async () => {
  await play(`${five}; upload ada-Blue 10; grade; expect ? ? ? ? ?
    grade ada-Blue.zip=ada,dee,eve; expect 10 0 0 10 10`);
});

it.each([[[]], [['--groups', 'teams']]])(
  'asks about a solo upload whose sender joins a team before --groups is known, with %j',
  async (options) => {
    const week = await play('roster Red: ada ben, cy; upload Red 4; upload cy 7');
    expect(await week.gradeFirst()).toMatchObject({ code: 0 });
    week.setRoster('Red: ada ben cy');
    await week.run('grade', '--answer', 'roster=current', ...options);
    await week.run('grade', '--groups', 'teams');
    await week.play('expect ? ? ?; grade cy.zip=saved; expect 4 4 7');
  },
);

describe("last week's --groups", () => {
  async function gradeSecondWeek(groups: string, uploads: string): Promise<TeamWeek> {
    const first = await play(`${five}; upload ada 1; upload dee 2`);
    expect(await first.gradeFirst('--groups', groups)).toMatchObject({ code: 0 });
    const second = await first.getWeek(2).play(uploads);
    const { code, out } = await second.gradeFirst();
    expect(code).toBe(1);
    expect(out).toMatch(/Red: Ada Abel, Ben Brandt(,| and) Cy Cole\s+Blue: Dee Dorn/);
    return second;
  }

  it("doesn't give everyone their team's best file in a week without teams", async () => {
    const uploads = 'upload ada 10; upload ben 4; upload cy 4; upload dee 7; upload eve 4';
    const week = await gradeSecondWeek('teams', uploads);
    expect(await week.readGrades()).toBe('? ? ? ? ?');
    expect(await week.run('grade', '--groups', 'sections')).toMatchObject({ code: 0 });
    expect(await week.readGrades()).toBe('10 4 4 7 4');
  });

  it("doesn't give teammates a zero in a week with teams", async () => {
    const week = await gradeSecondWeek('sections', 'upload ada 10; upload dee 4');
    expect(await week.readGrades()).toBe('10 ? ? 4 ?');
    expect(await week.run('grade', '--groups', 'teams')).toMatchObject({ code: 0 });
    expect(await week.readGrades()).toBe('10 10 10 4 4');
  });

  it("doesn't give an absent student a teammate's work in another week without teams", async () => {
    const uploads = 'upload ada 10; upload ben 7; upload dee 4; upload eve 5';
    const week = await gradeSecondWeek('sections', uploads);
    expect(await week.readGrades()).toBe('? ? ? ? ?');
    await week.run('grade', '--groups', 'sections');
    expect(await week.readGrades()).toBe('10 7 0 4 5');
  });
});

describe("a team's extension from before the week is graded", () => {
  const adaMoves = 'roster Red: ben cy, Blue: ada dee eve';

  async function extendEarly(laterRoster: string): Promise<TeamWeek> {
    const week = (await play(`${five}; upload ada 1; grade`)).getWeek(2);
    const uploads = 'upload ben 10 2 days late; upload dee 10 2 days late';
    return week.play(`extend ada --team 3; ${laterRoster}; ${uploads}; grade`);
  }

  it('goes to her team in an ordinary week', async () => {
    expect(await (await extendEarly(five)).readGrades()).toBe('10 10 10 8 8');
  });

  it("doesn't follow her to another team without a question", async () => {
    const week = await extendEarly(adaMoves);
    await week.play('expect ? ? ? ? ?; grade ada (no files)=ben,cy; expect 8 10 10 8 8');
  });

  it('goes to her new team if the teacher says so', async () => {
    await (await extendEarly(adaMoves)).play('grade authors=roster; expect 10 8 8 10 10');
  });
});

it.each(['--preview', '--dry-run'])('asks which roster applies in a %s too', async (option) => {
  const week = await play(`${markedWeek}; roster Red: ada dee, Blue: ben cy, Green: eve, fay`);
  const { code, out, err } = await week.run('grade', option);
  expect(code).toBe(2);
  expect(err).toMatch(/Ben Brandt \(ben\) had "Red", and now has "Blue".*Which roster applies/s);
  expect(out).not.toContain('Ben Brandt');
  expect(await week.run('grade', option, '--answer', 'roster=current')).toMatchObject({ code: 0 });
  await week.play('expect 7 7 4 4 0 0; confirm saved; expect 7 7 4 4 0 0');
});

describe('a second marker', () => {
  async function markCopy(uploads: string): Promise<[mine: TeamWeek, kims: TeamWeek]> {
    const mine = await play(`${six}; ${uploads}; grade`);
    return [mine, await mine.copyTo('kim').play('override Red 7')];
  }

  it('marks the work, whoever its authors are by now', async () => {
    const [mine] = await markCopy('upload ada 1; upload cy 2');
    await mine.play(`override fay 3; roster Red: ada dee eve fay, Blue: ben cy; confirm current
      override Blue 4`);
    const { code, out } = await mine.run('merge', 'kim');
    expect([code, out]).toEqual([0, expect.not.stringMatching(/conflict|check these/)]);
    expect(await mine.readGrades()).toBe('7 4 4 7 7 3');
    expect((await mine.run('merge', 'kim')).out).toContain('Nothing new');
    await mine.play(`expect 7 4 4 7 7 3; ${six}; confirm current; expect 7 7 4 4 0 3`);
  });

  it('can disagree, and both copies agree once the conflict is settled', async () => {
    const [mine, kims] = await markCopy('upload ada 1');
    await mine.override('Red', 5);
    expect(await mine.run('merge', 'kim')).toMatchObject({
      code: 1,
      out: expect.stringContaining('1 conflict'),
    });
    await mine.play('expect 5 5 0 0 0 0; override Red 7; expect 7 7 0 0 0 0');
    expect(await kims.run('merge', 'week-1')).toMatchObject({ code: 0 });
    expect(await kims.readGrades()).toBe('7 7 0 0 0 0');
  });

  it("hasn't seen a better upload that arrived in the meantime", async () => {
    const [mine] = await markCopy('upload ada 1');
    await mine.play('upload ben 9; grade');
    expect(await mine.run('merge', 'kim')).toMatchObject({ code: 1 });
    await mine.play('expect ? ? 0 0 0 0; override Red 7; expect 7 7 0 0 0 0');
  });
});
