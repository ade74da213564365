import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { parseRoster } from '../assignment/roster.ts';
import { CourseClass } from '../class.ts';
import { findPostgres, TestPostgres } from '../store/postgres/testing/start-postgres.ts';
import { writeFiles } from '../testing/made-archives.ts';
import { Run, type RunRequest } from './run.ts';

const catalog = readCatalog(courseRoot);
const rules = { exercises: ['etcd/watch'], due: '2020-11-20T12:00Z', late: { percentPerDay: 10 } };

let root: string;
const at = (path: string) => join(root, path);
const first = () => ({ submissions: at('in'), roster: at('roster.csv') });
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'run '));
  writeFiles(root, {
    'in/ada_LATE_41001_900_watch.ts': 'export const a = 1;',
    'in/assignment.json': JSON.stringify(rules),
    'roster.csv': 'id,name\nada,Ada\n',
  });
});
afterEach(() => rmSync(root, { recursive: true }));

/** Enrolls with a roster that asks for its column "Status". Gives the answer that it got, and the notes. */
async function enroll(request: Partial<RunRequest>) {
  let status: string | undefined;
  const run = await Run.prepare(
    { out: at('out'), ...request },
    catalog,
    async (file, _, answers) => {
      status = answers.getChoice('Status', { ignore: '', excused: '' });
      return parseRoster(file.bytes, file.path);
    },
  );
  const course = await CourseClass.begin(at('out'), catalog, request);
  const { notes } = await run.enroll(course).finally(() => course.close());
  return { status, notes: notes.join('\n') };
}

it('an answer counts until a later one comes, or it is taken back', async () => {
  await enroll({ ...first(), answer: { Status: 'ignore' } });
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

it('a first run that is refused leaves no class', async () => {
  await expect(enroll({ ...first(), answer: { Room: 'ignore' } })).rejects.toThrow('no effect');
  await expect(CourseClass.open(at('out'), catalog)).rejects.toThrow(
    "doesn't contain a graded class yet",
  );
});

it('the notes on times follow an extension by hand', async () => {
  expect((await enroll(first())).notes).toContain('so the minimum penalty applies');
  const course = await CourseClass.open(at('out'), catalog);
  await course.extend({ learner: 'ada', text: '2d', reason: '' });
  expect((await course.gradebook()).unsureTimes).toMatchObject({ marked: [], unknown: ['ada'] });
  await course.close();
  expect((await enroll({})).notes).toMatch(/^Submission time unknown.* counts as on time: Ada/);
});

it.skipIf(!findPostgres())('the set-up moves into a database with its class', async () => {
  const server = await TestPostgres.start();
  try {
    await enroll({ ...first(), answer: { Status: 'ignore' } });
    await enroll({ database: server.address });
    rmSync(at('roster.csv'));
    expect((await enroll({})).status).toBe('ignore');
  } finally {
    await server.end();
  }
});
