import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Exercise, readCatalog } from '../../../exercises/catalog.ts';
import { fixtureRoot } from '../../../grader/engine/testing/exercises.ts';
import { CourseClass } from '../../commands/class.ts';
import { createDefaultAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { writeFiles } from '../../testing/write-archives.ts';
import type { CompareFiles } from './comparison.ts';
import { createDolosComparer } from './dolos.ts';

const dir = mkdtempSync(join(tmpdir(), 'similar '));
let course: CourseClass;
let exercise: Exercise;
let lastCall: { texts: string[]; template: string } | undefined;

/** A fake that reports the first file as similar to every other, with decreasing scores. */
const compare: CompareFiles = async (files, template) => {
  lastCall = { texts: files.map(({ text }) => text), template };
  return files.slice(1).map((file, index) => ({
    left: files[0]!.name,
    right: file.name,
    similarity: 0.9 - index / 10,
    passages: [{ left: { from: 1, to: 1 }, right: { from: 1, to: 2 } }],
  }));
};

beforeAll(async () => {
  const catalog = readCatalog(fixtureRoot);
  exercise = catalog[0]!;
  const submit = (id: string, text: string) =>
    writeFiles(join(dir, 'in', id), { [exercise.file]: text });
  const stub = readFileSync(join(exercise.dir, 'stub.ts'), 'utf8');
  submit('idle', stub);
  submit('lazy', stub.replaceAll('\n', '\r\n'));
  submit('ada', 'export const same = 1;\n');
  submit('bob', 'export const same = 1;\r\n');
  submit('cat', 'export const other = 1;');
  submit('dan', '</pre><script>alert(1)</script>');
  const reference = readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8');
  submit('gil', reference);
  submit('hal', `// My own work.\n${reference.replaceAll('\n', '\n\n')}`);
  const roster = parseRoster(
    'id,group\nada,\nbob,\ncat,g\neve,g\ndan,\nidle,\nlazy,\ngil,\nhal,\n',
    'r.csv',
  );
  course = await CourseClass.openOrCreate(join(dir, 'out'), catalog);
  await course.enroll(join(dir, 'in'), createDefaultAssignment(catalog), roster);
});

afterAll(async () => {
  await course.close();
  rmSync(dir, { recursive: true });
});

it('reports identical files, but not untouched stubs or members of the same group', async () => {
  const { equal } = await course.similar(0.5, compare);
  expect(equal).toEqual([{ exercise: exercise.id, learners: ['ada', 'bob'] }]);
});

it('reports copies of the reference solution, even with different comments', async () => {
  const { references } = await course.similar(0.5, compare);
  expect(references).toEqual([{ exercise: exercise.id, learners: ['gil', 'hal'] }]);
});

it('compares distinct files, ignoring the stub and the reference solution, and lists the most similar first', async () => {
  const { pairs } = await course.similar(0.85, compare);
  expect(lastCall?.texts).toHaveLength(3);
  expect(lastCall?.template).toContain(
    readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8'),
  );
  expect(pairs.map(({ left, right }) => [left, right])).toEqual([
    [
      ['ada', 'bob'],
      ['cat', 'eve'],
    ],
  ]);
});

it('shows passages side by side with HTML escaped', async () => {
  const { page } = await course.similar(0, compare);
  const html = readFileSync(page, 'utf8');
  expect(html).toContain('1  export const same = 1;');
  expect(html).not.toContain('<script>');
});

it('explains how to install Dolos if it is missing', async () => {
  await expect(createDolosComparer(dir)).rejects.toThrow(ClassInputError);
  await expect(createDolosComparer(dir)).rejects.toMatchObject({
    fix: expect.stringContaining('npm install'),
  });
});

it('explains how to build Dolos if it is installed but not built', async () => {
  writeFiles(join(dir, 'unbuilt/node_modules/@dodona/dolos-lib'), {
    'package.json': '{"main": "index.js"}',
    'index.js': 'throw new Error("No native build was found");',
  });
  await expect(createDolosComparer(join(dir, 'unbuilt'))).rejects.toMatchObject({
    message: expect.stringContaining('No native build was found'),
    fix: expect.stringContaining('npm install-scripts approve'),
  });
});
