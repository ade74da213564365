import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { rememberedSignatureLine } from '../../../classroom/uploads/unpacking/signature.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createSolution, exercise, fakeGradings, TeamWeek } from '../../testing/team-week.ts';

fakeGradings();

const teams = 'Red: ada ben, Blue: cy dee, eve';
const adaMoves = 'roster Red: ben, Blue: ada cy dee, eve';
const play = (story: string, rules?: object) =>
  TeamWeek.create(rules).play(`roster ${teams}; ${story}`);

/** Splits a printed command as a shell would. */
function splitWords(text: string): string[] {
  return text.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ''));
}

describe('the question about authors', () => {
  /** The upload was Red's, Ada has moved to Blue, and her resubmission names Eve. */
  const threeOptions = `upload ada 4; grade; ${adaMoves}; upload ada 10 signed ada, eve`;

  it('prints answers that work when they are pasted', async () => {
    const week = await play(threeOptions);
    const { out } = await week.answer('roster=current');
    const questions = out.split('Questions for you')[1]!;
    const options = [...questions.matchAll(/^ +--answer ('ada.*?') {2}(.*?) \(/gm)];
    expect(options.map(([, answer]) => splitWords(answer!)[0])).toEqual([
      'ada.zip#1=saved',
      'ada.zip#1=Blue (team)',
      'ada.zip#1=ben',
      'ada.zip#2=saved',
      'ada.zip#2=named',
      'ada.zip#2=Blue (team)',
      'ada.zip#2=ben',
    ]);
    for (const [index, [, answer, names]] of options.entries()) {
      const copy = week.copyTo(`copy-${index}`);
      await copy.answer(...splitWords(answer!));
      const { sharedUploads } = await copy.readGradebook();
      const answered = sharedUploads!.filter(({ decidedBy }) => decidedBy === 'answer');
      expect(answered.map((one) => one.names)).toEqual([names!.split(/, and |, | and /).sort()]);
    }
    const forAll = questions.match(/authors=\w+/g)!;
    const grades = [];
    for (const answer of forAll) {
      const copy = week.copyTo(answer);
      await copy.answer(answer);
      grades.push(`${answer}: ${await copy.readGrades()}`);
    }
    expect(grades).toEqual(['authors=saved: 10 10 0 0 0', 'authors=roster: 10 0 10 10 0']);
    await week.play('grade authors=named; expect ? ? ? ? 10');
  });

  it('rejects bad answers, says why, and changes nothing', async () => {
    const week = await play('upload ada 10 signed ada, eve; grade; expect 10 ? 0 0 ?');
    const errors = {
      'ada.zip=ada,zoe': /"zoe"/,
      'ada.zip=Purple': /"Purple"/,
      'ada.zip=saved': /"ada.zip" has no saved authors.*team's name/s,
      'adda.zip=ada,ben': /"adda.zip".*no upload has that name/s,
      'ada.zip#2=named': /"ada.zip#2".*no upload has that name/s,
      'authors=everyone': /authors.*roster.*saved.*named/s,
    };
    for (const [answer, error] of Object.entries(errors)) {
      const result = await week.answer(answer);
      expect.soft(result, answer).toMatchObject({ code: 2, err: expect.stringMatching(error) });
    }
    await week.play('grade; expect 10 ? 0 0 ?');
  });

  it("doesn't let authors=named share work with a student whose name was forged", async () => {
    const week = await play('upload ada 2 signed ada, cy; upload cy 10; grade; expect 2 ? ? 10 0');
    const { code, out } = await week.answer('authors=named');
    expect([code, out]).toEqual([
      1,
      expect.stringContaining('It names someone who has other work'),
    ]);
    await week.play('expect 2 ? ? 10 0; grade ada.zip=Red; expect 2 2 10 10 0');
  });

  it("isn't raised by names that hand-in remembers from another week", async () => {
    const week = await play('upload cy 4');
    await week.upload({ name: 'ada.zip', points: 10, signed: 'ada, eve' }, rememberedSignatureLine);
    await week.play('grade; expect 10 10 4 4 0');
  });
});

describe('an answer about authors', () => {
  it("doesn't stick to a file name that another student uses next", async () => {
    const week = await play('upload work 4 signed ada; upload cy 7; grade');
    await week.play('grade work.zip=ada,eve; expect 4 0 7 7 4');
    await week.play('upload work 10 signed ben; grade');
    const [ada, ben, , , eve] = (await week.readGrades()).split(' ');
    expect([ada, ben]).not.toContain('0');
    expect(eve).not.toBe('10');
    await week.play('grade work.zip#2=ben; expect 4 10 7 7 4');
  });

  it("doesn't cover a mover's next upload, and her old team keeps the one that it replaces", async () => {
    await play(`upload ada 4; grade; ${adaMoves}; confirm current
      grade ada.zip=saved; expect 4 4 0 0 0
      upload ada 10; grade; expect ? ? ? ? 0
      grade ada.zip=Blue; expect 10 4 10 10 0; grade; expect 10 4 10 10 0`);
  });
});

describe("an answer about an entry that has a student's name", () => {
  it.each(['Blue', 'cy'])('with %s only covers the upload that was there', async (owner) => {
    await play(`upload ada 4; grade ada.zip=${owner}; expect 0 0 4 4 0; grade; expect 0 0 4 4 0
      upload ada 10; grade; expect ? ? ? ? 0
      grade ada.zip=Red; expect 10 10 4 4 0; grade; expect 10 10 4 4 0`);
  });

  it("doesn't make her team the partners of the team that got her first upload", async () => {
    await play(`upload cy 4; upload ada 4 signed cy, dee; grade; grade ada.zip=named
      upload ada 10 signed ada, ben; grade; grade ada.zip=Red; expect 10 10 4 4 0`);
  });

  it('with ignore only covers the upload that was there', async () => {
    await play(`upload ada 10; upload cy 7; grade ada.zip=ignore; grade; expect 0 0 7 7 0
      upload ada 4; grade; expect 4 4 7 7 0`);
  });

  it('with ignore keeps the upload that the ignored one had replaced', async () => {
    await play(`upload ada 4; upload cy 7; grade; upload ada 10 signed cy, dee; grade
      grade ada.zip=ignore; expect 4 4 7 7 0; grade; expect 4 4 7 7 0`);
  });

  it('with ignore still covers a file that stays beside a new one in a folder', async () => {
    await play(`upload ada/first 10; upload cy 7; grade ada=ignore; expect 0 0 7 7 0
      upload ada/second 4; grade; expect 4 4 7 7 0`);
  });

  it('can be changed from ignore to a team', async () => {
    await play(`upload ada 10; upload eve 7; grade ada.zip=ignore; grade
      grade ada.zip=Blue; expect 0 0 10 10 7; grade; expect 0 0 10 10 7`);
  });

  it('says why the former owners lose their points', async () => {
    const week = await play('upload ada 4; grade');
    const { out } = await week.answer('ada.zip=Blue');
    expect(out.replace(/\s+/g, ' ')).toContain('its file now only counts for other students');
  });
});

it.each([
  ['Red', '10 10 7 7 0'],
  ['ignore', '0 0 7 7 0'],
])('lets NAME=%s stay with a name that matches nobody', async (answer, grades) => {
  await play(`upload otter 4; upload cy 7; grade otter.zip=${answer}
    upload otter 10; grade; expect ${grades}`);
});

describe('emailed work', () => {
  async function addEmail(week: TeamWeek, name: string, signed?: string) {
    await week.getWeek(2).upload({ name, points: 10, ...(signed && { signed }) });
    return week.run('add', 'ada', `in-2/${name}`, '--submitted', '2020-03-10 11:00');
  }

  it.each([
    ['mail.zip', 'ada, cy, dee'],
    ['Ada Abel + Cy Cole + Dee Dorn.zip', undefined],
  ])('is asked about if %s names other authors than the roster', async (name, signed) => {
    const week = await play('upload ben 4; grade');
    const { code, out } = await addEmail(week, name, signed);
    expect([code, await week.readGrades()]).toEqual([1, '10 ? ? ? 0']);
    expect(out).toMatch(/npx course class grade --out .*week-1/);
    await week.answer(`${name}=named`);
    expect(await week.readGrades()).toBe('10 4 10 10 0');
  });

  it("is asked about in a copy that it's merged into", async () => {
    const week = await play('upload ben 4; grade');
    await addEmail(week.copyTo('kim'), 'mail.zip', 'ada, cy, dee');
    const { code, out } = await week.run('merge', 'kim');
    expect([code, await week.readGrades()]).toEqual([1, '10 ? ? ? 0']);
    expect(out).toContain("--answer 'mail.zip=named'");
  });

  it('needs no answer if it names the team of the roster', async () => {
    const week = await play('upload ben 4; grade');
    expect(await addEmail(week, 'mail.zip', 'ada, ben')).toMatchObject({ code: 0 });
    expect(await week.readGrades()).toBe('10 10 0 0 0');
  });
});

describe('a corrected id', () => {
  async function correctIds(week: TeamWeek): Promise<void> {
    week.setRoster(teams, (id) => (['ada', 'eve'].includes(id) ? `${id}2` : id));
    const { code, err } = await week.answer('student ada2=ada', 'student eve2=eve');
    expect(code, err).toBe(0);
  }

  const answered = 'upload ben 4; grade; grade ben.zip=ben,eve';

  it('keeps its student among the authors', async () => {
    const week = await play(`${answered}; override ben --team 7`);
    await correctIds(week);
    await week.play('expect 0 7 0 0 7; grade; expect 0 7 0 0 7');
  });

  it('is among them once if the teacher only confirms it after the roster', async () => {
    const week = await play('upload ben 4; grade; override Red 7');
    week.setRoster(teams, (id) => (id === 'ada' ? 'ada2' : id));
    await week.play('confirm current; grade student ada2=ada; expect 7 7 0 0 0');
    expect(week.read('feedback/ben.md')).toContain('This work is by Ada Abel and Ben Brandt.');
  });

  it("gets a colleague's points and extension, also for a team without an upload", async () => {
    const week = await play(answered);
    await week.copyTo('kim').play('override ben --team 7; extend Red 3');
    await correctIds(week);
    expect(await week.run('merge', 'kim')).toMatchObject({ code: 0 });
    expect(await week.readGrades()).toBe('0 7 0 0 7');
    const extended = (await week.readGradebook()).rows.filter((row) => row.extended);
    expect(extended.map(({ learner }) => learner.id)).toEqual(['ada2', 'ben']);
  });
});

it('shows the authors on the class page, and in both forms of feedback', async () => {
  const week = await play('upload ada 4; upload cy 7; upload eve 1; grade; grade cy.zip=cy,eve');
  const page = week.read('index.html').replace(/<[^>]+>/g, '|');
  expect(page).toMatch(/ada.zip\|+Ada Abel, Ben Brandt\|+who sent it, and any names on it/);
  expect(page).toMatch(/cy.zip\|+Cy Cole, Eve Ernst\|+your answer/);
  for (const form of ['md', 'html']) {
    expect(week.read(`feedback/ben.${form}`)).toContain('This work is by Ada Abel and Ben Brandt.');
    expect(week.read(`feedback/dee.${form}`)).not.toContain('is by');
  }
});

it.each([
  ['best', 'best', '10 10 0 0 0'],
  ['last', 'newest', '4 4 0 0 0'],
])("says which of a team's files counts if the %s attempt does", async (attempts, word, grades) => {
  const week = await play('upload ada 10; upload ben 4', { attempts });
  const { out } = await week.gradeFirst('--groups', 'teams');
  expect(out.replace(/\s+/g, ' ')).toContain(`the ${word} file for each exercise counts`);
  expect(await week.readGrades()).toBe(grades);
});

describe('partial credit that would cap a better resubmission', () => {
  it.each([
    ['ada', '? 10 0 0 0', '5 10 0 0 0'],
    ['Red', '? ? 0 0 0', '5 5 0 0 0'],
  ])('for %s waits for either of the printed commands', async (name, held, kept) => {
    const week = await play(`upload ada 2; grade; override ${name} 5; upload ada 10`);
    const { code, out } = await week.answer();
    expect([code, await week.readGrades()]).toEqual([1, held]);
    const grades = [];
    for (const [, command] of out.matchAll(/^ +npx course class override (.*) --out/gm)) {
      const copy = week.copyTo(`copy-${grades.length}`);
      await copy.run('override', ...splitWords(command!));
      grades.push(await copy.readGrades());
    }
    expect(grades).toEqual([kept, '10 10 0 0 0']);
  });

  it('for a test group waits too', async () => {
    const week = await play('upload ada 0; grade');
    const group = ['--group', 'If no node is ready, the Pod waits'];
    const setGroup = () =>
      week.run('override', 'Red', exercise, '15', ...group, '--reason', 'Read');
    await setGroup();
    const solution = readFileSync(join(courseRoot, 'grader/answer-keys', exercise, 'reference.ts'));
    const files = { [`${exercise}.ts`]: solution };
    await writeZip(join(week.folder, 'in/ada.zip'), files, {}, new Date('2020-03-10T06:00:00Z'));
    await week.play('grade; expect ? ? 0 0 0');
    const copy = week.copyTo('copy');
    await copy.run('override', 'Red', exercise, 'none', ...group);
    expect(await copy.readGrades()).toBe('10 10 0 0 0');
    await setGroup();
    expect(await week.readGrades()).toBe('8.5 8.5 0 0 0');
  });

  it("doesn't wait if only another exercise has changed", async () => {
    const week = await play('', {
      exercises: { [exercise]: 10, 'etcd/watch': 10 },
      due: undefined,
      late: undefined,
    });
    writeFiles(week.folder, { [`in/ada/${exercise}.ts`]: createSolution(10, 'copied') });
    await week.play('grade; override Red 5');
    writeFiles(week.folder, { 'in/ada/etcd/watch.ts': createSolution(10, 'watch') });
    await week.play('grade; expect 15 15 0 0 0');
  });
});
