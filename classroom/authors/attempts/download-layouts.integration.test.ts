import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';
import { FileCollector } from '../../uploads/unpacking/file-collector.ts';
import { intakeLimits } from '../../uploads/unpacking/intake-limits.ts';

const catalog = readCatalog(courseRoot);
const people = [
  ['4100231', 'Ada', 'Abel', 'aabel'],
  ['4100232', 'Ann', 'Lee', 'al47quix'],
  ['4100233', 'Mary Ann', 'Lee', 'mlee2'],
  ['4100234', 'Max', 'Brandt', 'max'],
].map(([id, first, last, login], index) => {
  const hash = createHash('sha1').update(id!).digest('hex');
  return { id, first, last, login, email: `${login}@uni.example`, index, hash };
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
  course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
});
afterEach(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

async function writeSubmission(path: string, text: string, from = ''): Promise<void> {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  const note = `Week 1: your hand-in\n${from && `From: ${from}\n`}`;
  await writeZip(join(dir, path), { 'hand-in.txt': note, 'etcd/lease.ts': text });
}

const writeAllSubmissions = (
  name: (person: Person) => string,
  from: (person: Person) => string = () => '',
) =>
  Promise.all(people.map((person) => writeSubmission(name(person), person.login!, from(person))));

/**
 * Enrolls the class. Returns each student's graded file content (`-` for none), and the issues
 * reported to the teacher.
 */
async function enroll(): Promise<{ graded: string[]; issues: string[] }> {
  const rules = JSON.stringify({ title: 'Week 1', exercises: ['etcd/lease'] });
  const findings = await course.enroll(
    dir,
    parseAssignment(rules, 'a.json', catalog),
    parseRoster(roster.join('\n'), 'roster.csv'),
  );
  const { rows } = await course.gradebook();
  const cells = people.map(({ id }) => rows.find(({ learner }) => learner.id === id)!.cells[0]!);
  const graded = await Promise.all(
    cells.map(({ held, job }) => (job && !held ? course.readSubmittedFile(job) : '-')),
  );
  const questions = findings.questions.map(({ text }) => text);
  return { graded, issues: [...findings.notMatched, ...findings.notInRoster, ...questions] };
}

const allMatched = { graded: logins, issues: [] };

// These layouts come from public code and documentation. None of them has a dedicated parser.
it.each<[string, (person: Person) => string]>([
  ['Autolab', (p) => `${p.email}_${p.index + 1}_handin.zip`],
  [
    "nbgrader's exchange",
    (p) => `inbound/${p.login}+week1+2026-12-19 10:1${p.index}:07.48211${p.index} UTC/${zip}`,
  ],
  ["Open edX's staff graded assignment", (p) => `${p.login}_${p.hash}.zip`],
  [
    'MaMpf',
    (p) =>
      `${p.first}_${p.last}-2026-12-19-101${p.index}-ID-${p.hash.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')}.zip`.replace(
        ' ',
        '_',
      ),
  ],
  ['Jagr', (p) => `x02-${p.login}-${p.first}-${p.last}-submission.zip`],
  [
    "Moodle's renamed submissions",
    (p) => `${p.last}_${p.id}_${['leases', 'mywork', 'try', 'etcd'][p.index]}.zip`,
  ],
  ["Moodle's essays by question", (p) => `Question1/${p.first} ${p.last}/${zip}`],
  [
    'email folders with timestamp subfolders',
    (p) => `${p.email}/2026-12-19-23-44-5${p.index}/${zip}`,
  ],
  ['a login and a time', (p) => `CS101/Week_1/${p.login}_20261219_10150${p.index}.zip`],
  [
    "a login and the submission's number",
    (p) => `${p.login}_${4100230 + 700 * (p.index + 1)}/${zip}`,
  ],
  ['a login, the activity and milliseconds', (p) => `${p.login}_17_179767440${p.index}123_${zip}`],
  [
    "Canvas' names as a script expects them",
    (p) => `${p.last}_${p.first}_5531${p.index}_assignment1_${zip}`.toLowerCase(),
  ],
])('matches every student to their submission in a download from %s', async (_, name) => {
  await writeAllSubmissions(name);
  expect(await enroll()).toEqual(allMatched);
});

it.each<[string, (person: Person) => string]>([
  ["the student's name after the file name", (p) => `hand-in-week-1 - ${p.first} ${p.last}.zip`],
  ['a name and a login', (p) => `${p.last}, ${p.first} (${p.login})/${zip}`],
  ['a date where Canvas puts the user id', (p) => `${p.login}_20261219_10150${p.index}_${zip}`],
  [
    'a one-student tutorial',
    (p) => `Tutorial ${p.index < 3 ? 'A' : 'B'}/${p.first} ${p.last}/${zip}`,
  ],
  ['only one-student tutorials', (p) => `Tutorial ${p.index}/${p.login}/${zip}`],
])('matches every student to their submission in a layout with %s', async (_, name) => {
  await writeAllSubmissions(name);
  expect(await enroll()).toEqual(allMatched);
});

describe('a file list in the download', () => {
  const getFileName = ({ index }: Person) => `hand-in[${index}].zip`;
  beforeEach(() => {
    const rows = people.map(
      (p) => `"${getFileName(p)}";"900";"${p.first}";"${p.last}";"19.12.2026"`,
    );
    writeFiles(dir, { 'files.csv': rows.join('\r\n') });
  });

  it('identifies the owner of each file', async () => {
    await writeAllSubmissions(getFileName);
    expect(await enroll()).toEqual(allMatched);
  });

  it('leaves a submission unmatched if its signature disagrees with the list', async () => {
    await writeAllSubmissions(getFileName, ({ index }) => (index === 0 ? 'Max Brandt' : ''));
    expect((await enroll()).graded).toEqual(['-', 'al47quix', 'mlee2', '-']);
  });
});

describe('the signature in hand-in.txt', () => {
  it('identifies students in a shared folder', async () => {
    const signatures = ['Ada Abel, 4100231', 'al47quix', 'lee, mary ann', 'max@uni.example'];
    await writeAllSubmissions(
      ({ index }) => `hand-in-week-1 (${index}).zip`,
      ({ index }) => signatures[index]!,
    );
    expect(await enroll()).toEqual(allMatched);
  });

  it.each([
    ['Ada Abel_7_assignsubmission_file/a.zip', 'Max Brandt'],
    ['Ada Abel_7_assignsubmission_file/a.zip', 'Zed Dropout'],
    ['Zed Dropout_7_assignsubmission_file/a.zip', 'Ada Abel'],
    ['aabel.zip', '4100234'],
    ['hand-in.zip', 'Ada Abel, 4100234'],
  ])('leaves %s unmatched if it\'s signed "%s"', async (path, from) => {
    await writeSubmission(path, 'work', from);
    expect(await enroll()).toEqual({
      graded: ['-', '-', '-', '-'],
      issues: [expect.stringContaining(from)],
    });
  });

  it.each(['Ada', 'ada.private@mail.example', '998877'])(
    "is ignored if it's inconclusive: %s",
    async (from) => {
      await writeSubmission('aabel.zip', 'work', from);
      expect(await enroll()).toEqual({ graded: ['work', '-', '-', '-'], issues: [] });
    },
  );

  it("can't be used to replace another student's work", async () => {
    await writeSubmission('aabel.zip', 'hers', 'Ada Abel');
    await writeSubmission('hand-in.zip', 'forged', 'Ada Abel');
    await writeSubmission('hand-in (1).zip', 'his', 'Max Brandt');
    await writeSubmission('hand-in (2).zip', 'forged', 'Max Brandt');
    expect((await enroll()).graded).toEqual(['-', '-', '-', '-']);
  });
});

it("reads a zipped workspace regardless of what's in its node_modules", async () => {
  mkdirSync(dir);
  const files = { 'etcd/lease.ts': 'work', 'node_modules/a/zeros': Buffer.alloc(2 ** 20) };
  await writeZip(join(dir, 'aabel.zip'), files, { 'node_modules/.bin/a': '../a/zeros' });
  expect((await enroll()).graded[0]).toBe('work');
  const collected = new FileCollector(root);
  for (let index = 0; index <= intakeLimits.entries; index++)
    collected.offer(`node_modules/${index}.js`, 1);
  expect(collected.offer('lease.ts', 1)).toBe('lease.ts');
});
