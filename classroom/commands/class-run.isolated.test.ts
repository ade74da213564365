import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { parseRoster, readRoster } from '../inputs/assignment/roster.ts';
import type { RunRequest } from '../results/setup/run-request.ts';
import { findPostgres, TestPostgres } from '../store/postgres/testing/start-postgres.ts';
import { writeFiles } from '../testing/write-archives.ts';
import { CourseClass } from './class.ts';
import { ClassRun } from './class-run.ts';

vi.mock('../inputs/assignment/roster.ts', { spy: true });

const currentCatalog = readCatalog(courseRoot);
const rules = { exercises: ['etcd/watch'], due: '2020-11-20T12:00Z', late: { percentPerDay: 10 } };

let root: string;
const inRoot = (path: string) => join(root, path);
const firstRequest = () => ({ submissions: inRoot('in'), roster: inRoot('roster.csv') });
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'run '));
  writeFiles(root, {
    'in/ada_LATE_41001_900_watch.ts': 'export const a = 1;',
    'in/assignment.json': JSON.stringify(rules),
    'roster.csv': 'id,name\nada,Ada\n',
  });
});
afterEach(() => rmSync(root, { recursive: true }));

/**
 * Enrolls with a roster reader that asks about the "Status" column. Returns the answer it received
 * and the findings.
 */
async function enroll(request: Partial<RunRequest>, catalog = currentCatalog) {
  let status: string | undefined;
  vi.mocked(readRoster).mockImplementation(async (file, _, answers) => {
    status = answers!.getChoice('Status', { ignore: '', excused: '' });
    return parseRoster(Buffer.from(file.bytes).toString(), file.path, {}, answers);
  });
  const run = await ClassRun.prepare({ out: inRoot('out'), ...request }, catalog);
  const course = await CourseClass.openOrCreate(inRoot('out'), catalog, request);
  const { notes, notInRoster } = await run.enroll(course).finally(() => course.close());
  return { run, status, notInRoster, notes: notes.join('\n') };
}

it('remembers an answer until it is replaced or forgotten', async () => {
  await enroll({ ...firstRequest(), answer: { Status: 'ignore' } });
  expect((await enroll({})).status).toBe('ignore');
  await enroll({ answer: { status: 'excused' } });
  await expect(enroll({ answer: { Status: 'maybe' } })).rejects.toThrow("isn't a valid answer");
  await expect(enroll({ answer: { Staus: 'ignore' } })).rejects.toMatchObject({
    fix: expect.stringContaining('Closest matches: "Status"'),
  });
  expect((await enroll({})).status).toBe('excused');
  await enroll({ forget: ['STATUS'] });
  expect((await enroll({})).status).toBeUndefined();
});

it.each<[Record<string, string | string[]>, string]>([
  [{ 'k8s-otter': 'Adda' }, 'The class has no student "Adda"'],
  [{ 'k8s-otter': 'late' }, '"k8s-otter=late" has no effect'],
  [{ '*.pdf': 'excused' }, '"excused" isn\'t a valid answer'],
  [{ '*': 'late' }, '"late" isn\'t a valid answer for "*"'],
  [{ Remark: 'days' }, 'fits none of the values, such as "withdrawn"'],
  [{ Remark: 'until:withdrawn' }, 'fits none of the values'],
  [{ Remark: 'excused:withdrawn,asistant' }, 'No student has "asistant"'],
  [{ Remark: ['excused:withdrawn', 'excused:assistant'] }, 'a later --answer'],
  [{ Remark: 'excused:withdrawn', remark: 'ignore' }, 'a later --answer'],
  [{ roster: ['saved', 'current'] }, 'a later --answer'],
])("rejects %j, which nothing would use, and doesn't remember it", async (answer, message) => {
  writeFiles(root, {
    'in/k8s-otter/watch.ts': 'export const b = 1;',
    'in/k8s-otter/essay.pdf': '\0',
    'roster.csv': 'id,name,Remark\nada,Ada,\nben,Ben,withdrawn\ncy,Cy,assistant\n',
  });
  await enroll(firstRequest());
  await expect(enroll({ answer })).rejects.toThrow(message);
  expect((await enroll({})).run.describe()).not.toContain('answer');
});

it('rejects an answer that keeps a saved file before there is one', async () => {
  await expect(enroll({ ...firstRequest(), answer: { roster: 'saved' } })).rejects.toThrow(
    'has no saved roster',
  );
});

it('accepts the same answer again, even once its entry or its student is gone', async () => {
  const roster = 'id,name\nada,Ada\n';
  writeFiles(root, { 'in/k8s-otter/watch.ts': 'b', 'roster.csv': `${roster}ben,Ben Brandt\n` });
  const request = { ...firstRequest(), answer: { 'k8s-otter': 'Ben Brandt' } };
  expect((await enroll(request)).notInRoster).toEqual([]);
  expect((await enroll(request)).notInRoster).toEqual([]);
  writeFiles(root, { 'roster.csv': roster });
  expect((await enroll(request)).notInRoster).toEqual(['k8s-otter']);
  rmSync(inRoot('in/k8s-otter'), { recursive: true });
  expect((await enroll(request)).notInRoster).toEqual([]);
  expect((await enroll({})).notInRoster).toEqual([]);
});

it('leaves no class behind when the first run is rejected', async () => {
  await expect(enroll({ ...firstRequest(), answer: { Room: 'ignore' } })).rejects.toThrow(
    'no effect',
  );
  await expect(CourseClass.open(inRoot('out'), currentCatalog)).rejects.toThrow(
    "doesn't contain a graded class yet",
  );
});

it('updates the notes on submission times after a manual extension', async () => {
  await enroll(firstRequest());
  const course = await CourseClass.open(inRoot('out'), currentCatalog);
  const readWarnings = async () => course.listTimeWarnings(await course.gradebook()).join();
  expect(await readWarnings()).toContain('so the minimum penalty applies');
  await course.extend({ learner: 'ada', text: '2d', reason: '' });
  expect(await readWarnings()).toMatch(/^Submission time unknown.* counts as on time: Ada/);
  await course.close();
});

const olderCatalog = currentCatalog.filter(({ id }) => id !== 'scheduler/device-allocation');
const writeAssignment = (fields: object) =>
  writeFiles(root, { 'in/assignment.json': JSON.stringify(fields) });

it.each([
  ['no assignment', () => rmSync(inRoot('in/assignment.json'))],
  ['an assignment that lists no exercises', () => writeAssignment({ title: 'Final' })],
])("doesn't add a new release's exercise to a class with %s", async (_, setUp) => {
  setUp();
  await enroll(firstRequest(), olderCatalog);
  for (const { run } of [await enroll({}), await enroll({})]) {
    expect(run.assignment.exercises).toHaveLength(olderCatalog.length);
    expect(run.describe()).toContain('without 1 exercise added to the course');
  }
});

it.each([
  ['lists it', {}, { exercises: currentCatalog.map(({ id }) => id) }],
  ['switches to the whole course', { exercises: ['etcd/watch'] }, {}],
  ['starts another assignment', { title: 'Term 1' }, { title: 'Term 2' }],
])("adds a new release's exercise when the teacher %s", async (_, before, after) => {
  writeAssignment(before);
  await enroll(firstRequest(), olderCatalog);
  writeAssignment(after);
  expect((await enroll({})).run.assignment.exercises).toHaveLength(currentCatalog.length);
});

it("doesn't mistake the students' copy for a new assignment after a release adds an exercise", async () => {
  const due = '2020-11-27T12:00Z';
  writeFiles(root, { 'teacher.json': JSON.stringify({ due }) });
  writeAssignment({ due: rules.due });
  await enroll({ ...firstRequest(), assignment: inRoot('teacher.json') }, olderCatalog);
  cpSync(inRoot('in'), inRoot('again'), { recursive: true });
  const { run } = await enroll({ submissions: inRoot('again') });
  expect(run.assignment.dueMs).toBe(Date.parse(due));
});

it.skipIf(!findPostgres())('keeps the setup when the class moves to a database', async () => {
  const server = await TestPostgres.start();
  try {
    await enroll({ ...firstRequest(), answer: { Status: 'ignore' } });
    await enroll({ database: server.address });
    rmSync(inRoot('roster.csv'));
    expect((await enroll({})).status).toBe('ignore');
  } finally {
    await server.destroy();
  }
});
