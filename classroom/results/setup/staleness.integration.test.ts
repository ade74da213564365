import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { summarizeTerm } from '../../commands/term/summarize-term.ts';
import { prepareRun } from '../../lazy.ts';
import { ClassDatabase } from '../../store/postgres/class-database.ts';
import { findPostgres, TestPostgres } from '../../store/postgres/testing/start-postgres.ts';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';
import { readGradedInputs } from './graded-inputs.ts';
import type { RunRequest } from './run-request.ts';
import { checkStaleness } from './staleness.ts';

const catalog = readCatalog(courseRoot);
const rules = {
  title: 'Week 1',
  exercises: ['start/warm-up'],
  due: '2020-11-20T12:00Z',
  late: { percentPerDay: 10 },
};
const { file, points } = catalog.find(({ id }) => id === 'start/warm-up')!;
const work = { [`ada/${file}`]: 'export const a = 1;', [`ben/${file}`]: 'export const b = 1;' };
const assignment = (fields: object) => ({
  'week.json': JSON.stringify({ ...rules, ...fields }, null, 1),
});
/** Ada is late, and Ben is on time. */
const roster = (column = 'Week 1', ada = '', ben = '', more = '') => ({
  'roster.csv': `id,submitted,${column}\nada,2020-11-22T10:00Z,${ada}\nben,2020-11-19T10:00Z,${ben}\n${more}`,
});

let root: string;
const inRoot = (path: string) => join(root, path);
const allInputs = () => ({
  submissions: inRoot('download.zip'),
  roster: inRoot('roster.csv'),
  assignment: inRoot('week.json'),
});
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'stale '));
  writeFiles(root, { 'week.json': JSON.stringify(rules), ...roster() });
  await writeZip(inRoot('download.zip'), work);
  await enroll(allInputs());
});
afterEach(() => rmSync(root, { recursive: true }));

async function enroll(request: Partial<RunRequest> = {}, out = inRoot('week-1')): Promise<void> {
  const run = await prepareRun({ out, ...request }, catalog);
  const course = await CourseClass.openOrCreate(out, catalog, request);
  await run.enroll(course).finally(() => course.close());
}

async function exportWeek(format: 'csv' | 'moodle' = 'csv') {
  const course = await CourseClass.open(inRoot('week-1'), catalog);
  const { complete, remarks } = await course
    .exportAs(format, { zeros: true })
    .finally(() => course.close());
  return { complete, text: remarks.join('\n') };
}

async function exportTerm(...weeks: string[]) {
  const options = {
    title: 'Term',
    drop: 0,
    absent: 'skip',
    zeros: true,
    behind: 50,
    weights: [],
  } as const;
  const { complete, remarks } = await summarizeTerm(
    { ...options, folders: weeks.map(inRoot) },
    catalog,
  );
  return { complete, text: remarks.join('\n') };
}

const stale = (text: string) => ({ complete: false, text: expect.stringContaining(text) });

it.each([
  ['due', assignment({ due: '2020-11-23T12:00Z' })],
  ['exercises', assignment({ exercises: { 'start/warm-up': 5 } })],
  ['excused', assignment({ excused: ['ben'] })],
  ['extension for ada', roster('extension', '2d')],
  ['"Extension (days)" for ada', roster('Extension (days)', '2')],
  ['excused for ben', roster('excused', '', 'yes')],
])('reports a change of %s until the class is regraded', async (what, files) => {
  writeFiles(root, files);
  const expected = stale(
    `has changed: ${what}.\nRegrade first: npx course class grade --out '${inRoot('week-1')}'`,
  );
  expect([await exportWeek(), await exportTerm('week-1')]).toEqual([expected, expected]);
  await enroll();
  expect(await exportWeek()).toMatchObject({ complete: true });
});

it.each([
  ['invalid JSON', { 'week.json': '{' }],
  ['already appears', roster('Week 1', '', '', 'ada,,')],
  ['"Remark" for ada', roster('Remark', 'in hospital')],
  ['grade --replace --out', assignment({ exercises: ['etcd/watch'] })],
])('reports an edit with "%s"', async (text, files) => {
  writeFiles(root, files);
  expect(await exportWeek()).toEqual(stale(text));
});

it.each([
  ['a reformatted assignment', assignment({ attempts: 'last', lessons: [] })],
  ["the next week's assignment", assignment({ title: 'Week 2' })],
  ['filled-in grades', roster('Week 1', '8', '10')],
  ['an extension for punctual work', roster('extension', '', '2d')],
  ['a student who joins', roster('Week 1', '', '', 'cem,,')],
  ['a student who leaves', { 'roster.csv': 'submitted;id\r\n2020-11-22T10:00Z;ada' }],
])('stays current after %s', async (_, files) => {
  writeFiles(root, files);
  expect([await exportWeek(), await exportTerm('week-1')]).toMatchObject([
    { complete: true },
    { complete: true },
  ]);
});

it('reports a weight or an address only where it is used', async () => {
  writeFiles(root, { ...assignment({ weight: 2 }), ...roster('email', 'ada@example.org') });
  expect(await exportWeek()).toMatchObject({ complete: true });
  expect(await exportWeek('moodle')).toEqual(stale('email for ada'));
  expect(await exportTerm('week-1')).toEqual(stale('weight'));
});

it('follows files that move with the class, and accepts missing ones', async () => {
  renameSync(root, `${root} moved`);
  root = `${root} moved`;
  writeFiles(root, roster('excused', 'yes'));
  expect(await exportWeek()).toEqual(stale('excused for ada'));
  for (const path of Object.values(allInputs())) rmSync(path);
  expect(await exportWeek()).toEqual({ complete: true, text: '' });
});

it('reports new work in a download, and then a new student who may own it', async () => {
  await writeZip(inRoot('download.zip'), Object.fromEntries(Object.entries(work).reverse()));
  expect(await exportWeek()).toMatchObject({ complete: true });
  await writeZip(inRoot('download.zip'), { ...work, [`cem/${file}`]: 'export const c = 1;' });
  expect(await exportWeek()).toEqual(stale('new or changed files'));
  await enroll();
  writeFiles(root, roster('Week 1', '', '', 'cem,,'));
  expect(await exportWeek()).toEqual(stale('are out of date'));
});

it("keeps a later week's roster edits and download out of an earlier week", async () => {
  writeFiles(root, {
    ...roster('excused', 'yes', '', 'cem,,'),
    'next.json': JSON.stringify({ ...rules, title: 'Week 2' }),
  });
  await writeZip(inRoot('download.zip'), { ...work, [`ben/${file}`]: 'export const b = 2;' });
  await enroll({ ...allInputs(), assignment: inRoot('next.json') }, inRoot('week-2'));
  expect(await exportTerm('week-1', 'week-2')).toMatchObject({ complete: true });
  writeFiles(root, { ...roster('excused', '', '', 'cem,,'), ...assignment({ count: 'steps' }) });
  expect(await exportWeek()).toEqual(stale('has changed: count'));
  await expect(enroll()).rejects.toThrow(/cem joined.*download.zip now seems/s);
  await enroll({ answer: { roster: 'saved', download: 'saved' } });
  expect(await exportWeek()).toMatchObject({ complete: true });
});

it('reports an edited custom suite, but not a missing folder of suites', async () => {
  const suite = (title: string) => ({
    'keys/start/warm-up/suite.test.ts': [
      "import { describe, it } from 'vitest';",
      ...Object.keys(points).map(
        (group) => `describe(${JSON.stringify(group)}, () => { it('${title}', () => {}); });`,
      ),
    ].join('\n'),
  });
  writeFiles(root, { ...suite('works'), ...assignment({ answerKeys: 'keys' }) });
  await enroll();
  expect(await exportWeek()).toMatchObject({ complete: true });
  writeFiles(root, suite('still works'));
  expect(await exportWeek()).toEqual(stale('suite for start/warm-up has changed'));
  rmSync(inRoot('keys'), { recursive: true });
  expect(await exportWeek()).toMatchObject({ complete: true });
});

it.skipIf(!findPostgres())('checks a class in a database without opening its folder', async () => {
  const server = await TestPostgres.start();
  try {
    await enroll({ database: server.address });
    writeFiles(root, roster('extension', '2d'));
    const database = await ClassDatabase.open(server.address);
    const [entry] = await database.classes();
    const inputs = await database.read(entry!.id, readGradedInputs).finally(() => database.close());
    expect(await checkStaleness(inputs, catalog)).toMatchObject({ isStale: true });
  } finally {
    await server.destroy();
  }
});

it('keeps the grades of a class whose deadline an older version only read in part', async () => {
  const files = assignment({ due: '2020-11-20 12:00 ET', timeZone: 'UTC' });
  writeFiles(root, files);
  const course = await CourseClass.open(inRoot('week-1'), catalog);
  const inputs = (await readGradedInputs(course.store.data).finally(() => course.close()))!;
  const base64 = Buffer.from(files['week.json']).toString('base64');
  const setup = { ...inputs.setup, assignment: { ...inputs.setup.assignment!, base64 } };
  expect(await checkStaleness({ ...inputs, setup }, catalog)).toEqual({
    isStale: false,
    remarks: [],
  });
  // The same deadline is invalid if it's new.
  expect((await checkStaleness(inputs, catalog)).remarks.join()).toContain('unclear what "ET"');
  await expect(enroll()).rejects.toThrow('unclear what "ET"');
});
