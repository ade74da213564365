import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { summarizeTerm } from '../../commands/term/summarize-term.ts';
import { prepareRun } from '../../lazy.ts';
import type { RunRequest } from '../../results/setup/run-request.ts';
import { findPostgres, TestPostgres } from '../../store/postgres/testing/start-postgres.ts';
import { writeFiles } from '../../testing/write-archives.ts';

const catalog = readCatalog(courseRoot);
const exercise = 'etcd/watch';
const ada = '1001,Ada Abel,ada@x';
const ben = '1002,Ben Ott,ben@x';
const berg = '2001,Ada Berg,berg@x';

let root: string;
const at = (path: string) => join(root, path);
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'people '));
  writeFiles(root, {
    'in/ada@x/etcd/watch.ts': 'export const a = 1;',
    'in/assignment.json': JSON.stringify({ exercises: { [exercise]: 10 } }),
  });
});
afterEach(() => rmSync(root, { recursive: true }));

/** Enrolls with these roster rows, then sets manual points and a comment for some students. */
async function enroll(
  rows: readonly string[],
  points: Record<string, number> = {},
  options: Partial<RunRequest> = {},
) {
  writeFiles(root, { 'roster.csv': ['id,name,email', ...rows].join('\n') });
  const request = {
    out: at('week-1'),
    submissions: at('in'),
    roster: at('roster.csv'),
    ...options,
  };
  const run = await prepareRun(request, catalog);
  rmSync(at('roster.csv'));
  const course = await CourseClass.openOrCreate(request.out, catalog, request);
  try {
    const { notes } = await run.enroll(course);
    const changes = await course.takeChanges();
    for (const [learner, value] of Object.entries(points)) {
      await course.override({ learner, exercise, points: value, reason: 'interview' });
      await course.commentOverall({ learner, text: `for ${learner}` });
    }
    const grades = await course.gradebook();
    const totals = Object.fromEntries(grades.rows.map(({ learner, total }) => [learner.id, total]));
    return { ...grades, totals, changes, notes: notes.join('\n') };
  } finally {
    await course.close();
  }
}

async function checkSwap(options: Partial<RunRequest>): Promise<void> {
  await enroll([ada, ben], { 1001: 7, 1002: 3 }, options);
  expect(await enroll(['1002,Ada Abel,ada@x', '1001,Ben Ott,ben@x'])).toMatchObject({
    totals: { 1002: 7, 1001: 3 },
    rows: [{ comment: 'for 1001' }, { comment: 'for 1002' }],
    changes: [],
    notes: expect.stringContaining('Ada Abel (1001) is now 1002'),
  });
  expect((await enroll([ada, ben])).totals).toEqual({ 1001: 7, 1002: 3 });
}

it('moves adjustments when two ids are swapped, and back', () => checkSwap({}));

it.skipIf(!findPostgres())('moves adjustments in PostgreSQL', async () => {
  const server = await TestPostgres.start();
  await checkSwap({ database: server.address }).finally(() => server.destroy());
});

it('asks before moving work and points to a new identity, and can take the answer back', async () => {
  await enroll([ada, ben], { 1001: 7 });
  const subject = 'student Ada Berg (2001)';
  const answer = (text: string) => enroll([berg, ben], {}, { answer: { [subject]: text } });
  expect((await enroll([berg, ben])).questions).toContainEqual(
    expect.objectContaining({ subject }),
  );
  await expect(answer('Ben Ott (1002)')).rejects.toThrow("isn't a valid answer");
  expect(await answer('Ada Abel (1001)')).toMatchObject({
    rows: [{ total: 7, learner: { entry: at('in/ada@x') } }, { total: 0 }],
    questions: [],
  });
  expect((await answer('new')).totals).toEqual({ 2001: 0, 1002: 0, 'ada@x': 7 });
  expect((await enroll([ada, ben])).totals).toEqual({ 1001: 7, 1002: 0 });
});

it("keeps a leaver's points from the next holder of their id, and restores them", async () => {
  await enroll([ada, ben], { 1002: 3 });
  expect((await enroll([ada])).notes).toContain("aren't in the class: Ben Ott (1002)");
  const zoe = '1002,Zoe Kim,zoe@x';
  expect(await enroll([ada, zoe])).toMatchObject({ totals: { 1002: 0 }, questions: [{}] });
  expect(await enroll([ada, zoe, '1003,Ben Ott,ben@x'])).toMatchObject({
    totals: { 1002: 0, 1003: 3 },
    questions: [{ subject: 'new students', learners: ['1002'] }],
  });
});

it('keeps points when a class gets or loses its roster', async () => {
  await enroll([], { 'ada@x': 7 }, { roster: false });
  expect((await enroll([ada], {})).totals).toEqual({ 1001: 7 });
  await enroll([ada], { 1001: 8 });
  expect((await enroll([], {}, { roster: false })).totals).toEqual({ 'ada@x': 8 });
});

it("remembers a term's answer, and then finds the student's row by their old id and name", async () => {
  await enroll([ada, ben], { 1001: 6 });
  writeFiles(root, { 'in-2/zoe/etcd/watch.ts': 'export const a = 1;' });
  const inputs = { submissions: at('in-2'), assignment: at('in/assignment.json') };
  await enroll(['zoe,Zoe Kim,zoe@x', ben], { zoe: 10 }, { out: at('week-2'), ...inputs });
  const into = {
    bytes: Buffer.from('id,name,Term\n1001,Ada Abel,\n1002,Ben Ott,\n'),
    path: 'g.csv',
  };
  const folders = [at('week-1'), at('week-2')];
  const rules = { title: 'Term', drop: 0, absent: 'skip', behind: 50, format: 'csv' } as const;
  const fill = async (answer = {}) => {
    const { data, complete } = await summarizeTerm(
      { ...rules, folders, weights: [], into, answer },
      catalog,
    );
    return [Buffer.from(data).toString().split('\n')[1], complete];
  };
  expect(await fill()).toEqual(['1001,Ada Abel,', false]);
  await fill({ kim: 'abel' });
  expect(await fill()).toEqual(['1001,Ada Abel,80', true]);
  await fill({ [`Zoe Kim (zoe) in ${at('week-2')}`]: 'Ada Abel (1001)' });
  expect(await fill()).toEqual(['1001,Ada Abel,80', true]);
});

const fang = '4,Wang Fang,';
const lei = '4,Wang Lei,';

it("asks before a row number's next holder inherits points, and takes a short answer", async () => {
  await enroll([ada, fang], { fang: 3 });
  expect(await enroll([ada, lei])).toMatchObject({ totals: { 4: 0 }, questions: [{}] });
  const answer = (answer: Record<string, string>) => enroll([ada, lei], {}, { answer });
  expect(await answer({ 'student lei': 'fang' })).toMatchObject({
    totals: { 4: 3 },
    questions: [],
  });
  expect(await answer({ 'student Wang Lei (4)': 'new' })).toMatchObject({
    totals: { 4: 0 },
    questions: [{ subject: 'new students' }],
  });
});

it('says once that it followed a student number to another name', async () => {
  await enroll([ada, '1002,Ben Ott,'], { 1002: 3 });
  const renamed = [ada, '1002,Ben Kim,'];
  expect(await enroll(renamed)).toMatchObject({
    totals: { 1002: 3 },
    notes: expect.stringContaining('Ben Ott (1002) is now Ben Kim (1002)'),
  });
  expect((await enroll(renamed)).notes).not.toContain('Ben Ott');
});

it('keeps and reports a link by row number that an older version made', async () => {
  await enroll([ada, fang], { 4: 3 });
  await enroll([ada, lei]);
  const course = await CourseClass.open(at('week-1'), catalog);
  await course.store.data.facts.set('rosters version', undefined).finally(() => course.close());
  const kept = {
    totals: { 4: 3 },
    notes: expect.stringContaining('Wang Fang (4) is now Wang Lei (4)'),
  };
  expect(await enroll([ada, lei])).toMatchObject(kept);
  expect(await enroll([ada, ben, lei])).toMatchObject(kept);
  expect((await enroll([ada, lei], {}, { answer: { 'student lei': 'new' } })).totals[4]).toBe(0);
});
