// Only an answer, or a change in the input that raised it, may close a question.
import { cpSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { readClass } from '../../../bin/commands/class/change-class.ts';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { Facts } from '../../../classroom/store/facts.ts';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../../learner/testing/temporary-course.ts';

reuseGradings();

const solution = readFileSync(
  join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
  'utf8',
);
const assignment = {
  title: 'Week 1',
  exercises: { 'start/warm-up': 10 },
  due: '2020-11-15T12:00Z',
  late: { percentPerDay: 10 },
};
const weekTwo = JSON.stringify({ ...assignment, title: 'Week 2', due: '2020-11-22T12:00Z' });
const week = 'results/1';

let root: string;
const write = (files: Record<string, string>) => writeFiles(root, files);
const remove = (path: string) => rmSync(join(root, path), { recursive: true });
const copy = (to: string) => cpSync(join(root, week), join(root, to), { recursive: true });
const run = (command: string, out = week) =>
  runCourseInProcess(root, `class ${command} --out ${out} --sandbox auto`.split(' '));
const addLateWork = (id: string) => run(`add ${id} warm-up.ts --submitted 2020-11-17T10:00Z`);
const gradeWeekTwo = () => run('grade in --roster own/r.csv --assignment 2.json', 'results/2');

/** `column` has a title, and the cells of Ada and Ben, who are on time, and Cem and Dee. */
function writeRoster(column: string, newcomer = ''): void {
  const rows = [
    'id,name,submitted',
    'ada,Ada Abel,2020-11-14T10:00Z',
    'ben,Ben Berg,2020-11-14T10:00Z',
    'cem,Cem Can,',
    'dee,Dee Dahl,',
  ].map((row, index) => `${row},${column.split('|')[index] ?? ''}\n`);
  write({ 'own/r.csv': rows.join('') + newcomer });
}

function gradeWith(column: string) {
  writeRoster(column);
  return run('grade in --roster own/r.csv --assignment 1.json');
}

async function getGrade(id: string, out = week): Promise<number | 'asked'> {
  const { rows, questions } = await readClass(join(root, out), (course) => course.gradebook());
  if (questions.some(({ learners }) => learners.includes(id))) return 'asked';
  return rows.find(({ learner }) => learner.id === id)!.total;
}

/** Unlike missing permissions, a link to itself stops root too. */
function makeUnreadable(path: string): void {
  remove(path);
  symlinkSync(join(root, path), join(root, path));
}

function failToSaveQuestions(): void {
  const { set } = Facts.prototype;
  vi.spyOn(Facts.prototype, 'set').mockImplementation(function (this: Facts, name, value) {
    if (name === 'questions') throw Object.assign(new Error('full'), { code: 'ENOSPC' });
    return Reflect.apply(set, this, [name, value]);
  });
}

beforeEach(() => {
  root = createTempDir();
  write({
    '1.json': JSON.stringify(assignment),
    '2.json': weekTwo,
    'in/ada/start/warm-up.ts': solution,
    'in/ben/start/warm-up.ts': "export const chooseNode = () => 'nowhere';",
    'warm-up.ts': solution,
  });
});
afterEach(() => vi.restoreAllMocks());

describe('a remark that only matters once late work is added', () => {
  const column = "Notes||doctor's note";
  beforeEach(async () => expect((await gradeWith(column)).code).toBe(0));

  it("says that it couldn't check a remark that was edited in the meantime", async () => {
    writeRoster(`${column} (seen)`);
    expect((await addLateWork('ben')).out).toMatch(/weren't checked. If one was about Ben Berg/);
  });

  it.each<[string, () => unknown, string]>([
    ['a student joins', () => writeRoster(column, 'eve,Eve Eck,,'), 'grade --answer roster=saved'],
    ['it is cleared for another week', () => writeRoster('Notes'), 'grade --answer roster=saved'],
    ['the roster is moved', () => renameSync(join(root, 'own'), join(root, 'moved')), 'grade'],
    ['others get remarks too', () => writeRoster("Notes|keen|doctor's note|keen|keen"), 'grade'],
    [
      'the assignment is reused',
      () => write({ '1.json': weekTwo, 'own/r.csv': 'not a roster' }),
      'grade --answer assignment=saved --answer roster=saved',
    ],
    [
      'work is added without the roster',
      () => remove('own'),
      'add ben warm-up.ts --submitted 2020-11-17T11:00Z',
    ],
    ['an answer is previewed', () => remove('own'), 'grade --preview --answer Notes=ignore'],
  ])('waits for its answer after %s', async (_, change, command) => {
    await addLateWork('ben');
    change();
    expect((await run(command)).code).toBe(command.includes('preview') ? 0 : 1);
    expect(await getGrade('ben')).toBe('asked');
    expect((await run('grade --answer Notes=ignore')).code).toBe(0);
    expect(await getGrade('ben')).toBe(8);
  });

  it('needs no answer once it is removed', async () => {
    await addLateWork('ben');
    await gradeWith('Notes');
    expect(await getGrade('ben')).toBe(8);
  });

  it('is asked about when a regrade with the saved roster makes the work late', async () => {
    writeRoster(column, 'eve,Eve Eck,,');
    write({ '1.json': JSON.stringify({ ...assignment, due: '2020-11-13T12:00Z' }) });
    await run('grade --answer roster=saved');
    remove('own');
    await run('grade');
    expect(await getGrade('ben')).toBe('asked');
  });

  it('is asked about without the submissions, until the work is taken back', async () => {
    remove('in');
    await addLateWork('ben');
    expect(await getGrade('ben')).toBe('asked');
    await run('add ben none');
    expect(await getGrade('ben')).toBe(0);
  });

  it('follows the work into a copy without the roster', async () => {
    copy('colleague');
    await addLateWork('ben');
    remove('own');
    await run(`merge ${week}`, 'colleague');
    await run('grade', 'colleague');
    expect(await getGrade('ben', 'colleague')).toBe('asked');
  });

  it.each<[string, () => void, string]>([
    ["the roster's folder is unreadable", () => makeUnreadable('own'), 'own/r.csv'],
    ['the roster is damaged', () => write({ 'own/r.csv': 'id\nada\nada' }), 'own/r.csv'],
    ['the submissions are unreadable', () => makeUnreadable('in'), '/in'],
  ])('stops `class add` if %s', async (_, damage, path) => {
    damage();
    const result = await addLateWork('ben');
    expect(result).toMatchObject({ code: 2, out: '', err: expect.stringContaining(path) });
    expect(await getGrade('ben')).toBe(0);
  });

  it('is asked about when a failed `class add` is repeated', async () => {
    failToSaveQuestions();
    expect((await addLateWork('ben')).code).toBe(2);
    vi.restoreAllMocks();
    expect(await getGrade('ben')).toBe(0);
    await addLateWork('ben');
    expect(await getGrade('ben')).toBe('asked');
  });
});

it('changes no grade if a run fails before its questions are saved', async () => {
  await gradeWith("Notes|doctor's note");
  write({ '1.json': JSON.stringify({ ...assignment, due: '2020-11-13T12:00Z' }) });
  failToSaveQuestions();
  expect((await run('grade')).code).toBe(2);
  expect(await getGrade('ada')).toBe(10);
});

it('keeps asking about an absence after a student with the same remark hands in', async () => {
  await gradeWith('Notes|||abroad|abroad');
  await run('add cem warm-up.ts --submitted 2020-11-14T10:00Z');
  await run('grade');
  expect([await getGrade('cem'), await getGrade('dee')]).toEqual([10, 'asked']);
});

it.each([
  ['2020-11-17T10:00Z', 'asked'],
  ['2020-11-14T10:00Z', 10],
])('remembers a note in a deleted folder when work from %s is added', async (time, expected) => {
  write({ 'in/notes.txt': 'Cem Can is in hospital' });
  await gradeWith('Notes');
  expect(await getGrade('cem')).toBe('asked');
  remove('in');
  await run(`add cem warm-up.ts --submitted ${time}`);
  expect(await getGrade('cem')).toBe(expected);
});

it('keeps asking about teams when work is added without the submissions', async () => {
  await gradeWith('Team|Quorum|Quorum');
  expect(await getGrade('ada')).toBe('asked');
  remove('in');
  await addLateWork('ben');
  expect(await getGrade('ada')).toBe('asked');
});

it("doesn't take a later week's number for a correction of the one in question", async () => {
  await gradeWith('Bonus||2');
  await addLateWork('ben');
  writeRoster('Bonus');
  await gradeWeekTwo();
  expect((await run('grade')).err).toContain('roster=saved');
  await run('grade --answer roster=saved --answer Bonus=days');
  expect(await getGrade('ben')).toBe(10);
});

it("asks whose roster it is if the next week's class can't be read", async () => {
  await gradeWith('Notes|||abroad');
  writeRoster('Notes');
  write({ 'results/2/class.db': 'damaged'.repeat(100) });
  expect((await run('grade')).err).toMatch(/results\/2.*roster=saved/s);
  expect((await run('grade --answer roster=saved')).code).toBe(1);
  expect(await getGrade('cem')).toBe('asked');
});

it('keeps asking about a note in the saved download', async () => {
  const files = { 'ada/start/warm-up.ts': solution, 'ben/start/warm-up.ts': solution };
  await writeZip(join(root, 'all.zip'), { ...files, 'notes.txt': 'Cem Can is in hospital' });
  writeRoster('Notes');
  await run('grade all.zip --roster own/r.csv --assignment 1.json');
  await writeZip(join(root, 'all.zip'), files);
  expect((await run('grade --answer download=saved')).code).toBe(1);
  remove('all.zip');
  expect((await run('grade')).code).toBe(1);
  expect(await getGrade('cem')).toBe('asked');
});

it("keeps asking about an entry's owner when work is added without the submissions", async () => {
  await writeZip(join(root, 'in/final.zip'), {
    'for ben v2/start/warm-up.ts': 'export const v = 2;',
  });
  await gradeWith('Notes');
  expect(await getGrade('ben')).toBe('asked');
  remove('in');
  await addLateWork('ben');
  expect(await getGrade('ben')).toBe('asked');
});
