import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { CourseClass } from '../../commands/class.ts';
import { reuseGradings } from '../../testing/reuse-gradings.ts';
import {
  catalog,
  clone,
  commit,
  file,
  root,
  setUpRepository,
} from '../../testing/student-repository.ts';
import { type Files, writeFiles } from '../../testing/write-archives.ts';
import { getStub } from '../../uploads/unpacking/exercise-files/stubs.ts';

reuseGradings();

setUpRepository();

const stub = getStub(catalog.find((one) => one.file === file)!).text;
const work = 'export function chooseNode() {\n  return null;\n}\n';
const other = 'etcd/lease.ts';
const assignment = JSON.stringify({
  exercises: { 'start/warm-up': 10, 'etcd/lease': 10 },
  due: '2020-11-10T23:59:00Z',
  late: { percentPerDay: 10 },
});

async function run(...args: string[]): Promise<void> {
  const options = ['--out', 'out', '--sandbox', 'auto'];
  const { code, err } = await runCourseInProcess(root, ['class', ...args, ...options]);
  expect(code, err).toBeLessThan(2);
}

function grade(download: string): Promise<void> {
  writeFiles(root, { 'a.json': assignment, 'roster.csv': 'id,name\nada,Ada Abel\n' });
  return run('grade', download, '--assignment', 'a.json', '--roster', 'roster.csv');
}

/** Grades a Brightspace download with one upload, from a day in November. */
function upload(day: number, files: Files): Promise<void> {
  const folder = join(root, `day-${day}`, `1-2 - Ada Abel - Nov ${day}, 2020 1200 PM`);
  mkdirSync(folder, { recursive: true });
  writeFiles(folder, files);
  return grade(`day-${day}`);
}

function add(day: number, text: string): Promise<void> {
  writeFiles(root, { [`added/${file}`]: text });
  return run('add', 'ada', 'added', '--submitted', `2020-11-${day}T12:00:00Z`);
}

async function readGrade(): Promise<object> {
  const course = await CourseClass.read(join(root, 'out'), catalog);
  try {
    const { rows, questions } = await course.gradebook();
    const { job, percentOff } = rows[0]!.cells[0]!;
    const code = await course.readSubmittedFile(job!);
    return { isWork: code === work, percentOff, questions, latest: rows[0]!.percentOff };
  } finally {
    await course.close();
  }
}

const onTimeWork = { isWork: true, percentOff: 0, questions: [] };

it('keeps the work from an earlier download, and its time if it comes back', async () => {
  await upload(9, { [file]: work });
  await upload(12, { [file]: stub.replaceAll('\n', '\r\n'), [other]: 'work;' });
  expect(await readGrade()).toMatchObject(onTimeWork);
  await upload(13, { [file]: work, [other]: 'work;' });
  expect(await readGrade()).toMatchObject(onTimeWork);
});

it('keeps the work from an earlier commit', async () => {
  commit(9, { [file]: work });
  commit(12, { [file]: stub, [other]: 'work;' });
  clone();
  await grade('in');
  expect(await readGrade()).toMatchObject(onTimeWork);
});

it('counts added work that is older than a stub, until it is taken back', async () => {
  await upload(12, { [file]: stub, [other]: 'work;' });
  await add(10, work);
  expect(await readGrade()).toMatchObject(onTimeWork);
  await run('add', 'ada', 'none');
  expect(await readGrade()).toMatchObject({ isWork: false });
});

it("doesn't call a student late for a stub", async () => {
  await upload(9, { [other]: 'work;' });
  await upload(12, { [file]: stub, [other]: 'work;' });
  expect(await readGrade()).toMatchObject({ isWork: false, latest: 0 });
});
