import { describe, expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { createSolution, exercise, fakeGradings, TeamWeek } from '../../testing/team-week.ts';

fakeGradings();

const students = ['Ada Abel', 'Ben Brandt', 'Cy Cole', 'Dee Dorn', 'Eve Ernst', 'Fay Fink'];
const twoSections = ['Monday,1', 'Monday,1', 'Tuesday,1', 'Tuesday,1', 'Monday,2', 'Monday,2'];

function setRoster(week: TeamWeek, cells: readonly string[], header = 'section,team'): void {
  const rows = cells.map((cell, index) => `${1001 + index},${students[index]},${cell}`);
  writeFiles(week.folder, { 'roster.csv': [`id,name,${header}`, ...rows].join('\n') });
}

/** Each upload is a name with its points, and optionally its signature. */
async function createWeek(
  cells: readonly string[],
  uploads: readonly (readonly [name: string, points: number, signed?: string])[],
  header?: string,
): Promise<TeamWeek> {
  const week = TeamWeek.create();
  setRoster(week, cells, header);
  for (const [name, points, signed] of uploads)
    await week.upload({ name, points, ...(signed && { signed }) });
  return week;
}

async function readTotals(week: TeamWeek): Promise<string> {
  const { rows } = await week.readGradebook();
  return rows
    .filter(({ learner }) => learner.inRoster)
    .map(({ total, cells }) => (cells.some(({ held }) => held) ? '?' : total))
    .join(' ');
}

const bySender = [
  ['Ada Abel.zip', 10],
  ['Cy Cole.zip', 4],
  ['Eve Ernst.zip', 7],
] as const;
const gradeTeams = (week: TeamWeek, ...args: string[]) =>
  week.gradeFirst('--groups', 'teams', ...args);

describe('a team name that occurs in two sections', () => {
  it.each([
    ['teams=per-section', '10 10 4 4 7 7'],
    ['teams=across-sections', '10 10 10 10 7 7'],
  ])('holds only those students until %s', async (answer, totals) => {
    const week = await createWeek(twoSections, bySender);
    const { code, out } = await gradeTeams(week);
    expect(code).toBe(1);
    expect(out).toContain(`--answer '${answer}'`);
    expect(out).toContain('Tuesday / 1: Cy Cole, Dee Dorn');
    expect(out).toContain('1: Ada Abel, Ben Brandt, Cy Cole, Dee Dorn');
    expect(await week.answer()).toMatchObject({ code: 1 });
    expect(await readTotals(week)).toBe('? ? ? ? 7 7');

    expect(await week.answer(answer)).toMatchObject({ code: 0 });
    expect(await week.answer()).toMatchObject({ code: 0 });
    expect(await readTotals(week)).toBe(totals);
  });

  it('lets the teacher change the answer', async () => {
    const week = await createWeek(twoSections, bySender);
    await gradeTeams(week, '--answer', 'teams=across-sections');
    expect(await week.answer('teams=per-section')).toMatchObject({ code: 0 });
    expect(await readTotals(week)).toBe('10 10 4 4 7 7');
    expect(await week.answer('teams=across-sections')).toMatchObject({ code: 0 });
    expect(await readTotals(week)).toBe('10 10 10 10 7 7');
  });

  it.each([
    ['their senders', 'Team 1 - Ada Abel.zip', 'Team 1 - Cy Cole.zip', false],
    ['their sections', 'monday-1.zip', 'Team 1 Tuesday.zip', false],
    ['their folders', 'Monday/Team 1.zip', 'Tuesday/Team 1.zip', false],
    ['their numbers in folders', 'Monday/1.zip', 'Tuesday/1.zip', false],
    [
      'their signatures',
      'Team 1_51_assignsubmission_file_a.zip',
      'Team 1_52_assignsubmission_file_a.zip',
      true,
    ],
    ['their senders and signatures', 'Ada Abel.zip', 'Cy Cole.zip', true],
  ])('asks once, and tells uploads apart by %s', async (_, monday, tuesday, areSigned) => {
    const week = await createWeek(twoSections.slice(0, 4), [
      [monday, 10, areSigned ? 'ada, ben' : ''],
      [tuesday, 4, areSigned ? 'cy, dee' : ''],
    ]);
    const { out } = await gradeTeams(week);
    expect(out).not.toContain('authors');
    expect((await week.readGradebook()).questions).toHaveLength(1);
    expect(await week.answer('teams=per-section')).toMatchObject({ code: 0 });
    expect(await readTotals(week)).toBe('10 10 4 4');
  });

  it('is ambiguous in a file name, an answer and a command after a split', async () => {
    const week = await createWeek(twoSections, [['1.zip', 4], bySender[2]]);
    await gradeTeams(week);
    const { code, out } = await week.answer('teams=per-section');
    expect(code).toBe(1);
    expect(out).toContain('could be from Monday / 1 (team) or Tuesday / 1 (team)');
    expect((await week.answer('1.zip=1')).err).toContain('could mean Monday / 1 (team) or Tuesday');
    expect(await week.answer('1.zip=Tuesday / 1 (team)')).toMatchObject({ code: 0 });
    expect((await week.run('extend', '1', '2d')).err).toContain('"Monday / 1" or "Tuesday / 1"');
    await week.run('override', 'Monday / 1', exercise, '3', '--reason', 'Read');
    expect(await readTotals(week)).toBe('3 3 4 4 7 7');
  });

  it('leaves open who keeps an extension from before the split', async () => {
    const week = await createWeek(twoSections, bySender);
    await gradeTeams(week);
    await week.extend('1', 2);
    expect(await week.answer('teams=per-section')).toMatchObject({ code: 1 });
    expect(await week.answer('1 (no files)=Tuesday / 1')).toMatchObject({ code: 0 });
    const { rows } = await week.readGradebook();
    const extended = rows.filter(({ learner }) => learner.extension);
    expect(extended.map(({ learner }) => learner.name)).toEqual(['Cy Cole', 'Dee Dorn']);
  });

  it('stays one team in a week that was graded that way', async () => {
    const week = await createWeek(
      twoSections.map((cells) => cells.replace('Tuesday', 'Monday')),
      bySender,
    );
    await gradeTeams(week);
    setRoster(week, twoSections);
    expect(await week.answer()).toMatchObject({ code: 0 });
    expect(await readTotals(week)).toBe('10 10 10 10 7 7');
  });

  it('is asked about when the second section joins a graded week', async () => {
    const week = await createWeek(twoSections.slice(0, 2), [bySender[0]]);
    await gradeTeams(week);
    setRoster(week, twoSections.slice(0, 4));
    await week.upload({ name: 'Cy Cole.zip', points: 4 });
    await week.answer('roster=current');
    expect(await readTotals(week)).toBe('? ? ? ?');
    expect(await week.answer('teams=per-section')).toMatchObject({ code: 0 });
    expect(await readTotals(week)).toBe('10 10 4 4');
  });

  it('takes another subject if a column is called Teams', async () => {
    const week = await createWeek(twoSections, bySender, 'section,Teams');
    const { out } = await week.gradeFirst('--answer', 'Teams=team');
    expect(out).toContain("--answer 'team names=per-section'");
    expect(await week.answer('team names=per-section')).toMatchObject({ code: 0 });
    expect(await readTotals(week)).toBe('10 10 4 4 7 7');
  });

  it('asks which team a student of both sections is in', async () => {
    const cells = twoSections.with(4, 'Tuesday and Monday,1').with(5, 'Monday,2');
    const week = await createWeek(cells, [['Eve Ernst.zip', 10], bySender[1]]);
    await gradeTeams(week);
    const { out } = await week.answer('teams=per-section');
    expect(out).toContain("--answer 'team of 1005=Monday / 1 (team)'");
    expect(await readTotals(week)).toBe('? ? ? ? ? 0');
    expect((await week.answer('team of 1005=1')).err).toContain("isn't the name of a single team");
    expect(await week.answer('team of 1005=Monday / 1 (team)')).toMatchObject({ code: 0 });
    expect(await readTotals(week)).toBe('10 10 4 4 10 0');
  });

  it('needs no answer if the students work alone', async () => {
    const week = await createWeek(twoSections, bySender);
    expect(await week.gradeFirst('--groups', 'sections')).toMatchObject({ code: 0 });
    expect(await gradeTeams(week)).toMatchObject({ code: 1 });
  });
});

describe("Moodle's placeholders", () => {
  const several = '"Member of more than one group, so unable to make submissions."';

  it("hold a student until the teacher names their team, or says that there's none", async () => {
    const uploads = [['Red_7_assignsubmission_file_a.zip', 10]] as const;
    const week = await createWeek(['Red', 'Red', several, several], uploads, 'Group');
    expect((await gradeTeams(week)).out).toContain("--answer 'team of 1004=ignore'");
    expect(await readTotals(week)).toBe('10 10 ? ?');
    expect(await week.answer('team of 1003=red', 'team of 1004=ignore')).toMatchObject({ code: 0 });
    expect(await week.answer()).toMatchObject({ code: 0 });
    expect(await readTotals(week)).toBe('10 10 10 0');
  });

  it("don't share one student's work with the default group", async () => {
    const cells = ['Red', 'Red', 'Default group', 'Default group'];
    const week = await createWeek(cells, bySender.slice(0, 2), 'Group');
    await gradeTeams(week);
    expect(await readTotals(week)).toBe('10 10 4 ?');
  });

  it("hold the students who got a copy of the default group's upload", async () => {
    const week = await createWeek(
      ['Red', 'Red', 'Default group', 'Default group'],
      [bySender[0]],
      'Group',
    );
    writeFiles(week.folder, {
      'in/Default group-Cy Cole_3_assignsubmission_file_/warm-up.ts': createSolution(4, 'a'),
      'in/Default group-Dee Dorn_4_assignsubmission_file_/warm-up.ts': createSolution(4, 'a'),
    });
    await gradeTeams(week);
    expect(await readTotals(week)).toBe('10 10 ? ?');
  });
});
