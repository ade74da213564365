import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { Answers, type StoredAnswers } from '../../inputs/assignment/answers.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';
import { isMarkedLate } from '../../uploads/times/time-evidence.ts';
import { readClass } from '../read-class/read-class.ts';
import type { GroupMeaning } from './class-submissions.ts';

const catalog = readCatalog(courseRoot);
const assignment = parseAssignment('{"title":"Week 1","exercises":["etcd/lease"]}', 'a', catalog);
const names = ['Ada Abel', 'Ben Brandt', 'Cy Cole', 'Di Cole'];
const rosterOf = (...groups: string[]) =>
  ['id,name,group', ...names.map((name, at) => `100${at},${name},${groups[at] ?? ''}`)].join('\n');
const teams = rosterOf('Quorum', 'Quorum', 'Paxos', 'Paxos');

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'teams '));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

/** Writes a different solution to each path, each archive a day after the one before. */
async function write(...paths: string[]): Promise<void> {
  for (const [day, path] of paths.entries()) {
    const target = join(root, 'in', path);
    const files = { 'etcd/lease.ts': `export const a = ${day};` };
    mkdirSync(dirname(target), { recursive: true });
    if (path.endsWith('.zip'))
      await writeZip(target, files, {}, new Date(Date.UTC(2020, 1, day + 1)));
    else writeFiles(target, files);
  }
}

async function read(roster: string | null, groups?: GroupMeaning, given: StoredAnswers = {}) {
  const answers = new Answers(given);
  const options = { dir: join(root, 'in'), trees: join(root, 'trees'), catalog, assignment };
  const { submitted, findings } = await readClass(
    { ...options, roster: roster ? parseRoster(roster, 'roster.csv') : null, groups, answers },
    undefined,
  );
  answers.rejectUnused(new Answers());
  const withWork = submitted.learners.filter(({ attempts }) => attempts.length > 0);
  const owners = withWork.map(({ person }) => person.name).sort();
  return { ...findings, withWork, owners, stored: answers.toStored() };
}

describe('an answer that names a team', () => {
  beforeEach(() => write('otter.zip'));

  it('stays with the team when a member leaves and a student gets its name', async () => {
    const { owners, stored } = await read(teams, 'teams', { 'otter.zip': 'qUORUM' });
    expect(owners).toEqual(['Ada Abel', 'Ben Brandt']);
    const later = `${rosterOf('Paxos', 'Quorum', 'Quorum')}\n9,Jo Quorum,`;
    expect((await read(later, 'teams', stored)).owners).toEqual(['Ben Brandt', 'Cy Cole']);
  });

  it.each([
    ['Abel', ['Ada Abel']],
    ['abel (team)', ['Ben Brandt', 'Cy Cole']],
  ])('yields to a student of the same name unless it says "team": %s', async (answer, owners) => {
    const roster = rosterOf('', 'Abel', 'Abel');
    expect(await read(roster, 'teams', { 'otter.zip': answer })).toMatchObject({ owners });
  });

  it('is rejected if it fits several students too', async () => {
    await expect(read(rosterOf('Cole'), 'teams', { 'otter.zip': 'Cole' })).rejects.toThrow(
      '"Cole" could mean Cole (team) or Cy Cole (1002) or Di Cole (1003).',
    );
  });

  it('is rejected if the groups are sections', async () => {
    await expect(read(teams, 'sections', { 'otter.zip': 'Quorum' })).rejects.toThrow('no student');
  });
});

it("asks once whether a doubtful entry is a team's, and holds all its grades", async () => {
  await write('week-1-quorum.zip', 'quorum-fixed.zip', 'paxos.zip');
  expect((await read(teams, 'teams')).questions).toMatchObject([
    { learners: ['1000', '1001'], remedy: expect.stringContaining('.zip=Quorum (team)') },
  ]);
});

it("never shares a section's work without asking", async () => {
  await write('week-1-tutorial-a.zip');
  const roster = rosterOf('Tutorial A', 'Tutorial A');
  expect((await read(roster, 'sections')).owners).toEqual(['week-1-tutorial-a']);
  expect((await read(roster)).questions).toMatchObject([
    { about: 'groups', learners: ['1000', '1001'] },
  ]);
});

it.each([
  ['week-1-quorum.zip', 'Late/week-1-paxos.zip'],
  ['Tutorial A/Quorum.zip', 'Tutorial B/Paxos.zip'],
  ['export/week-1-quorum', 'export/week-1-paxos'],
])('finds teams in %s and %s', async (...paths) => {
  await write(...paths);
  expect(await read(teams)).toMatchObject({ owners: names, questions: [] });
});

it.each(['hw1_1002', 'Team 2'])('finds Late/%s without a roster', async (name) => {
  await write('Ada.zip', `Late/${name}.zip`);
  expect((await read(null)).owners).toEqual(['Ada', name]);
});

describe.each([
  ['with', rosterOf()],
  ['without', null],
])('%s a roster', (_, roster) => {
  it.each([
    ['Late', true],
    ['late_submissions', true],
    ['2 days late', true],
    ['Verspätete Abgaben', true],
    ['en retard', true],
    ['迟交作业', true],
    ['Tutorial B/Late', true],
    ['On time', false],
    ['Resubmissions', undefined],
    ['Tutorial B', undefined],
    ['Übungsgruppe 2', undefined],
  ])('finds the only student in "%s"', async (folder, isLate) => {
    await write('Ada Abel.zip', `${folder}/Ben Brandt.zip`);
    const { owners, withWork, questions } = await read(roster);
    expect([owners, questions]).toEqual([['Ada Abel', 'Ben Brandt'], []]);
    expect(isMarkedLate(withWork[1]!.attempts[0]!.evidence)).toBe(isLate);
  });

  it('counts a resubmission as another attempt', async () => {
    await write('Ben Brandt.zip', 'Resubmissions/Ben Brandt.zip');
    const { withWork } = await read(roster);
    expect(withWork).toMatchObject([{ attempts: [{ number: 1 }, { number: 2 }] }]);
  });

  it('puts a late attempt last, whatever its files say', async () => {
    await write('Late/Ben Brandt.zip', 'Ben Brandt.zip');
    const { withWork, questions } = await read(roster);
    expect(withWork[0]!.attempts[0]!.relativePath).toBe('Ben Brandt.zip');
    expect(questions[0]!.text).toContain('2 is "Late/Ben Brandt.zip');
  });

  it.each(['Tarde', 'tarde/src', 'tuttle/k8s.zip', 'zed late/k8s.zip', 'zed/Late/k8s.zip'])(
    "keeps %s as one student's entry",
    async (path) => {
      await write('Ada Abel.zip', path);
      expect((await read(roster)).owners).toEqual(['Ada Abel', path.split('/')[0]]);
    },
  );

  it("doesn't make a team of the late students", async () => {
    await write('Ada Abel.zip', 'Late/Ben Brandt.zip', 'Late/Cy Cole.zip');
    const { withWork } = await read(roster, 'teams');
    expect(withWork.map(({ attempts }) => attempts.length)).toEqual([1, 1, 1]);
  });

  it('still lets the teacher ignore the folder', async () => {
    await write('Ada Abel.zip', 'Late/Ben Brandt.zip');
    expect((await read(roster, undefined, { Late: 'ignore' })).owners).toEqual(['Ada Abel']);
  });
});

it("goes by the signature if a subfolder's only entry names no one", async () => {
  await write('Cy Cole.zip', 'Late/project');
  writeFiles(join(root, 'in/Late/project'), { 'hand-in.txt': 'From: Ada Abel\n' });
  expect(await read(rosterOf())).toMatchObject({ owners: ['Ada Abel', 'Cy Cole'], questions: [] });
});
