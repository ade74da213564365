import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { Answers } from '../../inputs/assignment/answers.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { createRepository, writeFiles, writeZip } from '../../testing/write-archives.ts';

const catalog = readCatalog(courseRoot);
const { id: exercise, answerKey, dir } = catalog.find(({ id }) => id === 'start/warm-up')!;
const solved = { 'warm-up.ts': readFileSync(join(answerKey, 'reference.ts'), 'utf8') };
const stub = { 'warm-up.ts': readFileSync(join(dir, 'stub.ts'), 'utf8') };
const rules = {
  exercises: { [exercise]: 10 },
  due: '2020-11-10T12:00:00Z',
  timeZone: 'UTC',
  late: { percentPerDay: 10, closesAfterDays: 7 },
  attempts: 'best',
  excused: ['listed'],
};
const roster = `id,submitted,extension,excused
roster,2020-11-13T13:00:00Z,2 days,
commit,,,
archive,,,
marked,,,
closed,2020-11-20T12:00:00Z,,
nothing,,,
stub,,,
wrong,,,
broken,,,
manual,,,
ill,,,yes
listed,,,
absent,,,
corrupt,,,
punctual,2020-11-10T12:00:00Z,,`;

const root = mkdtempSync(join(tmpdir(), 'penalties '));
const submissions = join(root, 'in');
let course: CourseClass;

beforeAll(async () => {
  vi.stubEnv('COURSE_MARKER', 'Kim');
  for (const id of ['roster', 'marked/Late', 'closed', 'manual', 'punctual'])
    writeFiles(join(submissions, id), solved);
  writeFiles(join(submissions, 'stub'), stub);
  writeFiles(submissions, {
    'wrong/warm-up.ts': "export const chooseNode = () => 'nowhere';",
    'broken/warm-up.ts': 'export function chooseNode() {',
    'corrupt.zip': 'PK',
  });
  createRepository(join(submissions, 'commit'), solved, '2020-11-13T12:00:00Z');
  await writeZip(join(submissions, 'archive.zip'), solved, {}, new Date('2020-11-12T00:30:00Z'));
  const assignment = parseAssignment(JSON.stringify(rules), 'a.json', catalog);
  course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
  await course.enroll(submissions, assignment, parseRoster(roster, 'roster.csv'));
  await course.grade(assignment, { concurrency: 1, sandbox: 'auto' });
  await course.override({ learner: 'manual', exercise, points: 0, reason: '<copied>' });
  await course.excuse({ learner: 'absent', excused: true, reason: 'In hospital' });
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

async function summarizePenalties(target: CourseClass = course) {
  const { late, zero, ungraded } = await target.listPenalties(await target.gradebook());
  const explain = (penalties: typeof zero) =>
    Object.fromEntries(
      penalties.map(({ learner, reason, detail }) => [learner.id, `${reason} | ${detail}`]),
    );
  return {
    late: late.map(
      ({ learner, cost, detail, deadline }) => `${learner.id} | ${cost} | ${detail} | ${deadline}`,
    ),
    zero: explain(zero),
    ungraded: explain(ungraded),
  };
}

it('lists each late penalty with its time, source and deadline, largest first', async () => {
  const due = '10 Nov 2020, 12:00 UTC';
  expect((await summarizePenalties()).late).toEqual([
    `closed | 10 of 10 points (100%) | 20 Nov 2020, 12:00 UTC, 10 d late, from the roster's "submitted" column | ${due}`,
    expect.stringMatching(
      /^commit \| 3 of 10 .* 3 d late, from commit \w{7}, which changed warm-up.ts/,
    ),
    `roster | 2 of 10 points (20%) | 13 Nov 2020, 13:00 UTC, 1 d 1 h late, from the roster's "submitted" column | 12 Nov 2020, 12:00 UTC (extended by the roster)`,
    `archive | 2 of 10 points (20%) | 12 Nov 2020, 00:30 UTC, 1 d 12 h 30 min late, from the newest file in the archive | ${due}`,
    `marked | 1 of 10 points (10%) | No time is known, only the name "Late" | ${due}`,
  ]);
});

it('explains why a student got a zero', async () => {
  expect((await summarizePenalties()).zero).toEqual({
    closed: expect.stringMatching(/^Too late to earn points \| 20 Nov 2020.*; due 10 Nov 2020/),
    nothing: 'Nothing submitted | ',
    stub: 'Unchanged stub | ',
    wrong: 'No scoring test passes | ',
    broken: expect.stringMatching(/^The tests couldn't run \| The file has a syntax error/),
    manual: 'Set manually | <copied>',
  });
});

it('explains why a student has no grade', async () => {
  expect((await summarizePenalties()).ungraded).toEqual({
    ill: 'Excused by the roster | ',
    listed: 'Excused by the assignment | ',
    absent: 'Excused by Kim, manually | In hospital',
    corrupt: expect.stringMatching(/^Could not be graded \| It's damaged/),
  });
});

it('shows the lists on the class page', async () => {
  expect(readFileSync(await course.report(0), 'utf8')).toMatch(
    /id="penalties".*>closed<.*10 of 10 points.*Scored zero.*&lt;copied&gt;.*No grade.*In hospital.*id="learners"/s,
  );
});

it("keeps the same grades without stored evidence, and notes that the source wasn't recorded", async () => {
  const { data: classData } = course.store;
  const evidence = await classData.facts.get('evidence');
  const { data } = await course.exportAs('json', {});
  await classData.facts.set('evidence', []);
  const { late } = await summarizePenalties();
  const withoutEvidence = await course.exportAs('json', {});
  await classData.facts.set('evidence', evidence);
  expect(withoutEvidence.data).toBe(data);
  expect(late[1]).toMatch(/^commit \| 3 of 10 .* 3 d late, source not recorded/);
});

async function gradeAnother(name: string, csv: string, answers = new Answers()) {
  const assignment = parseAssignment(JSON.stringify({ ...rules, excused: [] }), 'a.json', catalog);
  const other = await CourseClass.openOrCreate(join(root, `${name} out`), catalog);
  try {
    const learners = parseRoster(csv, 'roster.csv', { timeZone: 'UTC' }, answers);
    await other.enroll(join(root, name), assignment, learners, [], undefined, answers);
    await other.grade(assignment, { concurrency: 1, sandbox: 'auto' });
    return await summarizePenalties(other);
  } finally {
    await other.close();
  }
}

it('lists a better attempt that lost out because of its late penalty', async () => {
  writeFiles(join(root, 'best/7-8 - Ada Abel - Nov 9, 2020 1100 AM'), {
    'warm-up.ts': `${stub['warm-up.ts']}\nexport const begun = true;`,
  });
  writeFiles(join(root, 'best/7-8 - Ada Abel - Nov 20, 2020 1100 AM'), solved);
  expect(await gradeAnother('best', 'id,name\nada,Ada Abel')).toMatchObject({
    late: [
      expect.stringMatching(
        /10 of 10 points \(100%, so an earlier attempt counts\).*from the platform's download/,
      ),
    ],
    zero: { ada: expect.stringMatching(/^Too late/) },
  });
});

it("names the source column when the time comes from a teacher's answer", async () => {
  writeFiles(join(root, 'answer/ada'), solved);
  const csv = 'id,Received\nada,2020-11-11T11:00:00Z';
  expect((await gradeAnother('answer', csv)).ungraded.ada).toMatch(
    /^Waiting for your answer \| .*Received/,
  );
  const { late } = await gradeAnother('answer', csv, new Answers({ Received: 'submitted' }));
  expect(late[0]).toContain(`from the roster's "Received" column`);
});

it("names Moodle's grading worksheet as the source of a time", async () => {
  writeFiles(join(root, 'moodle/Ada Abel_7_assignsubmission_file'), solved);
  const csv = `Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade)
Participant 7,Ada Abel,Submitted for grading,,10,"Wednesday, 11 November 2020, 11:00 AM",-`;
  expect((await gradeAnother('moodle', csv)).late[0]).toContain("from Moodle's grading worksheet");
});
