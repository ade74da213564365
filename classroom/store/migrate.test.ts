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

// A class with late, unreadable, missing and shared work and points by hand, graded with commit ee9ba68,
// and the gradebook that `class export --format json` of that commit gave.
const made = join(import.meta.dirname, 'testing');
const database = gunzipSync(readFileSync(join(made, 'class-of-december.db.gz')));

let out: string;

beforeEach(() => {
  out = mkdtempSync(join(tmpdir(), 'old class '));
  writeFileSync(join(out, 'class.db'), database);
});
afterEach(() => rmSync(out, { recursive: true }));

it('a class of an older version opens with the same grades, also the second time', async () => {
  for (const time of ['first', 'second']) {
    const course = await CourseClass.open(out, readCatalog(courseRoot));
    const now = JSON.parse((await course.exportAs('json', {})).data as string);
    expect(now, time).toMatchObject(decemberGrades);
    expect(await course.store.book.progress()).toEqual({ all: 5, done: 5 });
    await course.close();
  }
});

it('two commands may open it at once', () => {
  const [one, other] = [1, 2].map(() => new StoreFile(join(out, 'class.db')));
  expect(other!.one('select count(*) as n from works')).toEqual({ n: 16 });
  one!.close();
  other!.close();
});

it('a store of a newer version is left alone, with a word on what to do', () => {
  const file = new StoreFile(join(out, 'class.db'));
  file.exec('pragma user_version = 99');
  file.close();
  expect(() => new StoreFile(join(out, 'class.db'))).toThrow(ClassInputError);
});
