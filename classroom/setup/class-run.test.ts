import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { parseRoster } from '../assignment/roster.ts';
import { CourseClass } from '../class.ts';
import { findPostgres, TestPostgres } from '../store/postgres/testing/start-postgres.ts';
import { writeFiles } from '../testing/write-archives.ts';
import { ClassRun, type RunRequest } from './class-run.ts';

const catalog = readCatalog(courseRoot);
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
 * and the notes.
 */
async function enroll(request: Partial<RunRequest>) {
  let status: string | undefined;
  const run = await ClassRun.prepare(
    { out: inRoot('out'), ...request },
    catalog,
    async (file, _, answers) => {
      status = answers.getChoice('Status', { ignore: '', excused: '' });
      return parseRoster(file.bytes, file.path);
    },
  );
  const course = await CourseClass.openOrCreate(inRoot('out'), catalog, request);
  const { notes } = await run.enroll(course).finally(() => course.close());
  return { status, notes: notes.join('\n') };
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

it('leaves no class behind when the first run is rejected', async () => {
  await expect(enroll({ ...firstRequest(), answer: { Room: 'ignore' } })).rejects.toThrow(
    'no effect',
  );
  await expect(CourseClass.open(inRoot('out'), catalog)).rejects.toThrow(
    "doesn't contain a graded class yet",
  );
});

it('updates the notes on submission times after a manual extension', async () => {
  expect((await enroll(firstRequest())).notes).toContain('so the minimum penalty applies');
  const course = await CourseClass.open(inRoot('out'), catalog);
  await course.extend({ learner: 'ada', text: '2d', reason: '' });
  expect((await course.gradebook()).unsureTimes).toMatchObject({ marked: [], unknown: ['ada'] });
  await course.close();
  expect((await enroll({})).notes).toMatch(/^Submission time unknown.* counts as on time: Ada/);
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
