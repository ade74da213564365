import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import {
  buildWorkbook,
  style,
  textCell,
  worksheet,
} from '../../inputs/tables/testing/build-workbook.ts';
import { prepareRun } from '../../lazy.ts';
import { reuseGradings } from '../../testing/reuse-gradings.ts';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';
import { readWeekInputs } from './graded-inputs.ts';
import type { RunRequest } from './run-request.ts';

reuseGradings();

const catalog = readCatalog(courseRoot);
const rules = {
  title: 'Week 1',
  exercises: ['start/warm-up'],
  due: '2020-11-20T12:00Z',
  timeZone: 'Europe/Berlin',
  late: { percentPerDay: 10 },
};
const work = (...ids: string[]) =>
  Object.fromEntries(ids.map((id) => [`${id}/start/warm-up.ts`, `export const ${id} = 1;`]));
/** Every value that must not be stored contains one of these. */
const markers = /SECRET|1999-0\d|\b7[1-4]\.625/;

/** Ada is late, Ben is on time, and Cem and Dee have no work. */
const people = [
  'id,name,submitted,Date of birth,Midterm,HW1,Passport',
  'ada,Ada Abel,2020-11-22 10:00,1999-01-13,71.625,71.625,SECRET-a',
  'ben,Ben Berg,2020-11-19 10:00,1999-02-13,72.625,,SECRET-b',
  'cem,Cem Can,,1999-03-13,73.625,73.625,SECRET-c',
  'dee,Dee Dahl,,1999-04-13,74.625,74.625,SECRET-d',
];
const withColumn = (cells: string) =>
  people.map((line, row) => `${line},${cells.split('|')[row] ?? ''}`).join('\n');
const toSheet = (lines: readonly string[], struck = '') =>
  worksheet(
    lines.map((line, row) =>
      line
        .split(',')
        .map((text, column) =>
          textCell(`${'ABCDEFG'[column]}${row + 1}`, text, text === struck ? style.struck : ''),
        )
        .join(''),
    ),
  );

const canvas = `Student,ID,SIS Login ID,Section,Week 1 (11),Exam (12),Current Score
    Points Possible,,,,100,100,
"Abel, Ada",41001,ada,A,71.625,EX,SECRET
"Berg, Ben",41002,ben,A,EX,72.625,SECRET
"Can, Cem",41003,cem,B,,73.625,SECRET`;
const moodle = `Identifier,Full name,Username,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade),Feedback comments
Participant 501,Ada Abel,ada,"Submitted for grading - Extension granted until: Saturday, 21 November 2020, 1:00 PM",71.625,100,"Sunday, 22 November 2020, 10:00 AM",-,SECRET
Participant 502,Ben Berg,ben,Submitted for grading,72.625,100,"Thursday, 19 November 2020, 10:00 AM",-,SECRET`;
const workbook = buildWorkbook({
  Roster: toSheet(people, 'Cem Can'),
  Exams: toSheet(['name,Points,HW2', 'Ada Abel,71.625,72.625', 'Ben Berg,73.625,74.625']),
  Notes: toSheet(['name,Remark', 'Ada Abel,in hospital']),
});

let root: string;
const inRoot = (path: string) => join(root, path);
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'trim '));
  writeFiles(root, { 'week.json': JSON.stringify(rules) });
  writeFiles(inRoot('in'), work('ada', 'ben'));
});
afterEach(() => rmSync(root, { recursive: true }));

async function withClass<T>(use: (course: CourseClass) => Promise<T>): Promise<T> {
  const course = await CourseClass.openOrCreate(inRoot('out'), catalog);
  return use(course).finally(() => course.close());
}

/** Enrolls the class, writes its pages, and returns everything that the roster has an effect on. */
async function enroll(request: Partial<RunRequest> = {}) {
  const run = await prepareRun({ out: inRoot('out'), ...request }, catalog);
  return withClass(async (course) => {
    const { questions } = await run.enroll(course);
    await (await course.snapshotPages()).catchUp(() => {});
    const { rows } = await course.gradebook();
    return { questions: questions.map(({ text }) => text), rows };
  });
}

function enrollWith(roster: string | Uint8Array, request: Partial<RunRequest> = {}) {
  writeFileSync(inRoot('roster.csv'), roster);
  const inputs = { roster: inRoot('roster.csv'), assignment: inRoot('week.json') };
  return enroll({ submissions: inRoot('in'), ...inputs, ...request });
}

const readSavedRoster = () =>
  withClass(async ({ store }) => (await readWeekInputs(store.data))!.setup.roster!);
const checkStaleness = () => withClass((course) => course.checkStaleness());

/** Searches every byte of the week's folder, and the saved roster, which is encoded. */
async function findLeaks(): Promise<string[]> {
  const files = readdirSync(inRoot('out'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => [name, readFileSync(join(parentPath, name), 'latin1')] as const);
  const saved = atob((await readSavedRoster()).base64);
  return [...files, ['the saved roster', saved] as const]
    .filter(([, text]) => markers.test(text) || text.startsWith('PK'))
    .map(([name]) => name);
}

it.each<[string, string | Uint8Array, Partial<RunRequest>?]>([
  ['a list', people.join('\n')],
  ['a list in UTF-16', Buffer.from(`\ufeff${people.join('\r\n').replaceAll(',', ';')}`, 'utf16le')],
  ['a Markdown table', `Ada has until Monday.\n\n\`\`\`\n${people.join('\n')}\n\`\`\``],
  ['a list with a question', withColumn('Remark|"in ""the""\nhospital"')],
  ['a list with an answer', withColumn('Quiz|1|3'), { answer: { Quiz: 'days' } }],
  ['a list with an ignored column', people.join('\n'), { answer: { Passport: 'ignore' } }],
  ['a list with a repeated title', withColumn('Passport|in hospital')],
  [
    'a list with a remark about a student who is on time',
    withColumn('Disability||SECRET dyslexia'),
  ],
  ['a list with shared values', withColumn('Nationality|SECRET|SECRET-x|SECRET|SECRET')],
  ['a list with accounts', withColumn('Canvas ID|41001|41002')],
  ['a Canvas gradebook', canvas],
  ['a Moodle worksheet', moodle],
  ['a workbook', workbook, { sheet: 'Roster' }],
])('stores only what it needs of %s, and grades the same from that', async (_, roster, request) => {
  const expected = await enrollWith(roster, request);
  expect(await findLeaks()).toEqual([]);
  expect(await checkStaleness()).toEqual({ isStale: false, remarks: [] });
  rmSync(inRoot('roster.csv'));
  expect(await enroll()).toEqual(expected);
  expect(await enroll()).toEqual(expected);
});

describe('without the roster file', () => {
  it.each([
    ['an extension', 'Remark|||has an extension'],
    ['a number of days', 'Bonus|||2 days'],
    ['a date', 'Agreed|2020-11-19|2020-11-18|2020-11-29|2020-11-17'],
  ])('asks about %s once late work makes it matter', async (_, column) => {
    const roster = withColumn(column).replace('Cem Can,', 'Cem Can,2020-11-22 10:00');
    await enrollWith(roster);
    rmSync(inRoot('roster.csv'));
    writeFiles(inRoot('in'), work('cem'));
    const { questions } = await enroll();
    expect(questions).toEqual([expect.stringContaining(`"${column.split('|')[0]}" column`)]);
    expect((await enrollWith(roster)).questions).toEqual(questions);
  });

  it('applies a new answer and a corrected time zone', async () => {
    const roster = withColumn('Bonus|1');
    const before = await enrollWith(roster);
    rmSync(inRoot('roster.csv'));
    writeFiles(root, { 'week.json': JSON.stringify({ ...rules, timeZone: 'America/Chicago' }) });
    const after = await enroll({ answer: { Bonus: 'days' } });
    expect(after.rows).not.toEqual(before.rows);
    expect(await enrollWith(roster)).toEqual(after);
  });

  it("rejects an answer or a sheet that the class's copy lacks", async () => {
    await enrollWith(workbook, { sheet: 'Roster' });
    rmSync(inRoot('roster.csv'));
    await expect(enroll({ answer: { HW1: 'days' } })).rejects.toThrow('has no effect');
    await expect(enroll({ sheet: 'Exams' })).rejects.toThrow(`Can't switch to the sheet "Exams"`);
  });
});

it("doesn't take the columns that it left out for changes", async () => {
  await enrollWith(people.join('\n'));
  writeFiles(root, { 'roster.csv': `${people.join('\n').replace('74.625', '80')}\neve,Eve Eck` });
  expect(await checkStaleness()).toMatchObject({ isStale: false });
  writeFiles(root, { 'roster.csv': people.join('\n').replace('SECRET-a', 'extension granted') });
  expect((await checkStaleness()).remarks.join()).toContain('has changed: "Passport" for ada');
});

describe.each(['Remark||in hospital', 'Bonus||2'])('with the unused column %s', (column) => {
  const roster = withColumn(column);
  beforeEach(async () => {
    expect((await enrollWith(roster)).questions).toEqual([]);
    expect(atob((await readSavedRoster()).base64)).not.toContain(column.split('|')[0]);
  });

  it('asks about it once added work is late, even if the file has changed since', async () => {
    writeFiles(root, {
      'roster.csv': `${roster}\neve,Eve Eck`,
      'warm-up.ts': 'export const b = 2;',
    });
    const args = 'class add ben warm-up.ts --submitted 2020-11-23T10:00Z --sandbox auto --out out';
    const { out } = await runCourseInProcess(root, args.split(' '));
    expect(out).toContain(`"${column.split('|')[0]}" column`);
  });

  it("doesn't take it for a change", async () => {
    writeFiles(root, { 'roster.csv': `${roster}\neve,Eve Eck` });
    expect(await checkStaleness()).toMatchObject({ isStale: false });
  });
});

it('leaves a whole copy as it is', async () => {
  const roster = people.join('\n');
  const expected = await enrollWith(roster);
  const whole = { path: inRoot('roster.csv'), base64: btoa(roster) };
  await withClass(async ({ store: { data } }) => {
    const { setup } = (await readWeekInputs(data))!;
    await data.facts.set('set-up', { ...setup, roster: whole });
  });
  expect(await enroll()).toEqual(expected);
  rmSync(inRoot('roster.csv'));
  expect(await enroll()).toEqual(expected);
  expect(await readSavedRoster()).toEqual(whole);
});

describe('with a roster inside the download', () => {
  const request = () => ({ submissions: inRoot('download.zip') });

  it("empties the unpacked copy, and doesn't take that for a change", async () => {
    const files = { ...work('ada', 'ben'), 'grades.csv': people.join('\n') };
    await writeZip(inRoot('download.zip'), files);
    const expected = await enrollWith(files['grades.csv'], request());
    expect(await findLeaks()).toEqual([]);
    expect(await enroll()).toEqual(expected);
    await writeZip(inRoot('download.zip'), Object.fromEntries(Object.entries(files).reverse()));
    expect(await checkStaleness()).toMatchObject({ isStale: false });
    await writeZip(inRoot('download.zip'), { ...files, 'grades.csv': 'id\nada' });
    expect(await checkStaleness()).toMatchObject({ isStale: true });
  });

  it('still matches the files that it names', async () => {
    const roster = 'id,name,Upload\nada,Ada Abel,x.ts\nben,Ben Berg,y.ts';
    const files = { 'x.ts': 'export const x = 1;', 'y.ts': 'export const y = 1;' };
    await writeZip(inRoot('download.zip'), { ...files, 'list.csv': roster });
    const { rows } = await enrollWith(roster, request());
    expect(rows.map(({ learner }) => learner.entry?.slice(-4))).toEqual(['x.ts', 'y.ts']);
  });
});

it("warns about a roster in the week's folder, and leaves it alone", async () => {
  writeFiles(inRoot('out'), { 'mine.csv': people.join('\n') });
  const inputs = { roster: inRoot('out/mine.csv'), assignment: inRoot('week.json') };
  const run = await prepareRun(
    { submissions: inRoot('in'), out: inRoot('out'), ...inputs },
    catalog,
  );
  const { notes } = await withClass((course) => run.enroll(course));
  expect(notes.join()).toContain("mine.csv is inside the week's folder");
  expect(await findLeaks()).toEqual(['mine.csv']);
});
