import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { CourseClass } from '../class.ts';
import { StoreFile } from './store-file.ts';
import { decemberGrades } from './testing/december-grades.ts';

// Holds a class graded with commit ee9ba68 (late, unreadable, missing and shared work, plus manual
// points) and that commit's `class export --format json` output.
const fixtureDir = join(import.meta.dirname, 'testing');
const database = gunzipSync(readFileSync(join(fixtureDir, 'class-of-december.db.gz')));

let out: string;

beforeEach(() => {
  out = mkdtempSync(join(tmpdir(), 'old class '));
  writeFileSync(join(out, 'class.db'), database);
});
afterEach(() => rmSync(out, { recursive: true }));

it('gives the same grades for a class from an older version each time it is opened', async () => {
  for (const time of ['first', 'second']) {
    const course = await CourseClass.open(out, readCatalog(courseRoot));
    const grades = JSON.parse((await course.exportAs('json', {})).data as string);
    expect(grades, time).toMatchObject(decemberGrades);
    expect(await course.store.data.progress()).toEqual({ all: 5, done: 5 });
    await course.close();
  }
});

it('lets two commands open an old store at once', () => {
  const [first, second] = [1, 2].map(() => new StoreFile(join(out, 'class.db')));
  expect(second!.get('select count(*) as n from works')).toEqual({ n: 16 });
  first!.close();
  second!.close();
});

it('rejects a store from a newer version', () => {
  const file = new StoreFile(join(out, 'class.db'));
  file.exec('pragma user_version = 99');
  file.close();
  expect(() => new StoreFile(join(out, 'class.db'))).toThrow(ClassInputError);
});

it.each([
  ['[{"version":2,"id":"ada","uploads":[]}]', /at 0\.version: .* 2/],
  ['[{"id":', /record of uploads can't be read/],
])('rejects the record of uploads %s instead of misreading it', async (text, message) => {
  const course = await CourseClass.open(out, readCatalog(courseRoot));
  await course.store.data.setMetadata('uploads', text);
  await expect(course.gradebook().finally(() => course.close())).rejects.toThrow(message);
});
