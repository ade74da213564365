import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { openFileCopy, openFileStore } from '../file-store.ts';
import { StoreFile } from '../store-file.ts';
import { decemberGrades } from '../testing/december-grades.ts';

// Holds a class graded with commit ee9ba68 (late, unreadable, missing and shared work, plus manual
// points) and that commit's `class export --format json` output.
const fixtureDir = join(import.meta.dirname, '../testing');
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
  for (const file of [first, second]) file!.migrate();
  expect(second!.get('select count(*) as n from works')).toEqual({ n: 16 });
  first!.close();
  second!.close();
});

it('rejects a store from a newer version', () => {
  const file = new StoreFile(join(out, 'class.db'));
  file.exec('pragma user_version = 99');
  file.close();
  for (const open of [openFileStore, openFileCopy])
    expect(() => open(out)).toThrow(`${join(out, 'class.db')} was created by a newer version`);
});

async function store(name: string, text: string): Promise<void> {
  const { tables, close } = openFileStore(out);
  await tables.run('insert or replace into facts values (?, ?)', name, text).finally(close);
}

it.each([
  ['uploads', '[{"version":2,"id":"ada","uploads":[]}]', /at 0\.version: .* 2/],
  ['uploads', '[{"id":', /record of uploads can't be read/],
  ['uploads', '{}', /record of uploads can't be read/],
  [
    'rules',
    '{"title":"W","exercises":[],"dueMs":"soon"}',
    /rules can't be read at dueMs: .*"soon"/,
  ],
  ['questions', '[{"about":"the weather"}]', /questions can't be read at 0\.about/],
  ['groups', 'pairs', /groups can't be read: .*"pairs"/],
  ['set-up', '[]', /set-up can't be read/],
  ['grades before', '{"rows":3}', /grades before can't be read/],
])('rejects the record of %s %s instead of misreading it', async (name, text, message) => {
  await store(name, text);
  for (const open of [CourseClass.open, CourseClass.read])
    await expect(open(out, readCatalog(courseRoot))).rejects.toThrow(message);
});

it("rejects an extension that it can't read instead of ignoring it", async () => {
  const { tables, close } = openFileStore(out);
  await tables.run(`update learners set extension = '{"weeks":1}'`).finally(close);
  await expect(CourseClass.read(out, [])).rejects.toThrow("record of extensions can't be read");
});

it('keeps the stored warnings about times until the uploads are recorded', async () => {
  await store('unsure times', '{"unknown":["ada"],"byFiles":[]}');
  await store(
    'notes',
    JSON.stringify(['Put the time in the roster\'s "submitted" column.', 'A note']),
  );
  const course = await CourseClass.read(out, readCatalog(courseRoot));
  expect(course.listTimeWarnings(await course.gradebook())).toEqual([
    expect.stringMatching(/^Submission time unknown.*\(ada\)/),
  ]);
  expect(await course.store.data.facts.get('notes')).toEqual(['A note']);
  await course.close();
});
