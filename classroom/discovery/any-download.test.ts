import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { parseAssignment } from '../assignment/assignment.ts';
import { parseRoster } from '../assignment/roster.ts';
import { CourseClass } from '../class.ts';
import { caps } from '../intake/caps.ts';
import { CollectedFiles } from '../intake/collected-files.ts';
import { writeFiles, writeZip } from '../testing/made-archives.ts';

const catalog = readCatalog(courseRoot);
const people = [
  ['4100231', 'Ada', 'Abel', 'aabel'],
  ['4100232', 'Ann', 'Lee', 'al47quix'],
  ['4100233', 'Mary Ann', 'Lee', 'mlee2'],
  ['4100234', 'Max', 'Brandt', 'max'],
].map(([id, first, last, login], at) => {
  const hash = createHash('sha1').update(id!).digest('hex');
  return { id, first, last, login, email: `${login}@uni.example`, at, hash };
});
type Person = (typeof people)[number];
const logins = people.map(({ login }) => login);
const roster = [
  'id,name,login,email',
  ...people.map(({ id, first, last, login, email }) => `${id},${first} ${last},${login},${email}`),
];
const zip = 'hand-in-week-1.zip';

let root: string;
let dir: string;
let course: CourseClass;
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'any download '));
  dir = join(root, 'in');
  course = await CourseClass.begin(join(root, 'out'), catalog);
});
afterEach(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

async function put(path: string, text: string, from = ''): Promise<void> {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  const note = `Week 1: your hand-in\n${from && `From: ${from}\n`}`;
  await writeZip(join(dir, path), { 'hand-in.txt': note, 'etcd/lease.ts': text });
}

const putAll = (name: (one: Person) => string, from: (one: Person) => string = () => '') =>
  Promise.all(people.map((one) => put(name(one), one.login!, from(one))));

/** For each learner the text that counts, or `-`; then what the teacher is asked. */
async function enroll(): Promise<{ counting: string[]; asked: string[] }> {
  const rules = JSON.stringify({ title: 'Week 1', exercises: ['etcd/lease'] });
  const found = await course.enroll(
    dir,
    parseAssignment(rules, 'a.json', catalog),
    parseRoster(roster.join('\n'), 'roster.csv'),
  );
  const { rows } = await course.gradebook();
  const cells = people.map(({ id }) => rows.find(({ learner }) => learner.id === id)!.cells[0]!);
  const counting = await Promise.all(
    cells.map(({ held, job }) => (job && !held ? course.readHandedIn(job) : '-')),
  );
  const questions = found.questions.map(({ text }) => text);
  return { counting, asked: [...found.notMatched, ...found.strangers, ...questions] };
}

const allMatched = { counting: logins, asked: [] };

// These shapes are from public code and documentation. The course has no reader for any of them.
it.each<[string, (one: Person) => string]>([
  ['Autolab', (p) => `${p.email}_${p.at + 1}_handin.zip`],
  [
    "nbgrader's exchange",
    (p) => `inbound/${p.login}+week1+2026-12-19 10:1${p.at}:07.48211${p.at} UTC/${zip}`,
  ],
  ["Open edX's staff graded assignment", (p) => `${p.login}_${p.hash}.zip`],
  [
    'MaMpf',
    (p) =>
      `${p.first}_${p.last}-2026-12-19-101${p.at}-ID-${p.hash.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')}.zip`.replace(
        ' ',
        '_',
      ),
  ],
  ['Jagr', (p) => `x02-${p.login}-${p.first}-${p.last}-submission.zip`],
  [
    "Moodle's renamed submissions",
    (p) => `${p.last}_${p.id}_${['leases', 'mywork', 'try', 'etcd'][p.at]}.zip`,
  ],
  ["Moodle's essays by question", (p) => `Question1/${p.first} ${p.last}/${zip}`],
  ['addresses with folders of times', (p) => `${p.email}/2026-12-19-23-44-5${p.at}/${zip}`],
  ['a login and a time', (p) => `CS101/Week_1/${p.login}_20261219_10150${p.at}.zip`],
  ["a login and the submission's number", (p) => `${p.login}_${4100230 + 700 * (p.at + 1)}/${zip}`],
  ['a login, the activity and milliseconds', (p) => `${p.login}_17_179767440${p.at}123_${zip}`],
  [
    "Canvas' names as a script expects them",
    (p) => `${p.last}_${p.first}_5531${p.at}_assignment1_${zip}`.toLowerCase(),
  ],
])('everybody gets their own work from %s', async (_, name) => {
  await putAll(name);
  expect(await enroll()).toEqual(allMatched);
});

it.each<[string, (one: Person) => string]>([
  ['a name behind the file', (p) => `hand-in-week-1 - ${p.first} ${p.last}.zip`],
  ['a name and a login', (p) => `${p.last}, ${p.first} (${p.login})/${zip}`],
  ['a date where Canvas has the user', (p) => `${p.login}_20261219_10150${p.at}_${zip}`],
  ['a tutorial of one', (p) => `Tutorial ${p.at < 3 ? 'A' : 'B'}/${p.first} ${p.last}/${zip}`],
  ['only tutorials of one', (p) => `Tutorial ${p.at}/${p.login}/${zip}`],
])('everybody gets their own work with %s', async (_, name) => {
  await putAll(name);
  expect(await enroll()).toEqual(allMatched);
});

describe('a list in the download', () => {
  const nameOf = ({ at }: Person) => `hand-in[${at}].zip`;
  beforeEach(() => {
    const rows = people.map((p) => `"${nameOf(p)}";"900";"${p.first}";"${p.last}";"19.12.2026"`);
    writeFiles(dir, { 'files.csv': rows.join('\r\n') });
  });

  it('tells whose each file is', async () => {
    await putAll(nameOf);
    expect(await enroll()).toEqual(allMatched);
  });

  it('must agree with the hand-in', async () => {
    await putAll(nameOf, ({ at }) => (at === 0 ? 'Max Brandt' : ''));
    expect((await enroll()).counting).toEqual(['-', 'al47quix', 'mlee2', '-']);
  });
});

describe('what a hand-in says', () => {
  it('tells learners apart in a shared folder', async () => {
    const says = ['Ada Abel, 4100231', 'al47quix', 'lee, mary ann', 'max@uni.example'];
    await putAll(
      ({ at }) => `hand-in-week-1 (${at}).zip`,
      ({ at }) => says[at]!,
    );
    expect(await enroll()).toEqual(allMatched);
  });

  it.each([
    ['Ada Abel_7_assignsubmission_file/a.zip', 'Max Brandt'],
    ['Ada Abel_7_assignsubmission_file/a.zip', 'Zed Dropout'],
    ['Zed Dropout_7_assignsubmission_file/a.zip', 'Ada Abel'],
    ['aabel.zip', '4100234'],
    ['hand-in.zip', 'Ada Abel, 4100234'],
  ])('gives nobody %s from "%s"', async (path, from) => {
    await put(path, 'work', from);
    expect(await enroll()).toEqual({
      counting: ['-', '-', '-', '-'],
      asked: [expect.stringContaining(from)],
    });
  });

  it.each(['Ada', 'ada.private@mail.example', '998877'])('can be vague: %s', async (from) => {
    await put('aabel.zip', 'work', from);
    expect(await enroll()).toEqual({ counting: ['work', '-', '-', '-'], asked: [] });
  });

  it("replaces nobody's work", async () => {
    await put('aabel.zip', 'hers', 'Ada Abel');
    await put('hand-in.zip', 'forged', 'Ada Abel');
    await put('hand-in (1).zip', 'his', 'Max Brandt');
    await put('hand-in (2).zip', 'forged', 'Max Brandt');
    expect((await enroll()).counting).toEqual(['-', '-', '-', '-']);
  });
});

it('a zipped workspace is read, whatever its node_modules holds', async () => {
  mkdirSync(dir);
  const files = { 'etcd/lease.ts': 'work', 'node_modules/a/zeros': Buffer.alloc(2 ** 20) };
  await writeZip(join(dir, 'aabel.zip'), files, { 'node_modules/.bin/a': '../a/zeros' });
  expect((await enroll()).counting[0]).toBe('work');
  const collected = new CollectedFiles(root, root);
  for (let at = 0; at <= caps.entries; at++) collected.offer(`node_modules/${at}.js`, 1);
  expect(collected.offer('lease.ts', 1)).toBe('lease.ts');
});
