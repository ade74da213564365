import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { CourseClass } from '../class.ts';
import { insertRows } from './database.ts';
import { openStore } from './open-store.ts';
import { ClassDatabase } from './postgres/class-database.ts';
import { Connection } from './postgres/connection.ts';
import { PostgresDatabase } from './postgres/postgres-database.ts';
import { classSteps } from './postgres/tables.ts';
import { findPostgres, TestPostgres } from './postgres/testing/start-postgres.ts';
import { StoreFile } from './store-file.ts';
import { decemberGrades } from './testing/december-grades.ts';

// The same class as in migrate.test.ts, as an older version left it.
const made = join(import.meta.dirname, 'testing');
const file = gunzipSync(readFileSync(join(made, 'class-of-december.db.gz')));
const catalog = readCatalog(courseRoot);

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres)
  console.warn('SKIPPED: a class moves into a database, because PostgreSQL is not installed');

describe.skipIf(!hasPostgres)('a class that began in a file', () => {
  let server: TestPostgres;
  let out: string;
  beforeAll(async () => {
    server = await TestPostgres.start();
  });
  afterAll(() => server?.end());
  beforeEach(() => {
    out = mkdtempSync(join(tmpdir(), 'moved class '));
    writeFileSync(join(out, 'class.db'), file);
  });
  afterEach(() => rmSync(out, { recursive: true }));

  const readGrades = async (course: CourseClass) =>
    JSON.parse((await course.exportAs('json', {})).data as string);

  /** Leaves the class in the database as the version with the first tables did. */
  async function leaveInFirstTables(): Promise<void> {
    await (await openStore(out, { database: server.address })).close();
    const id = JSON.parse(readFileSync(join(out, 'database.json'), 'utf8')).class;
    const connection = await Connection.open(server.address, { schema: `"class_${id}"` });
    const tables = new PostgresDatabase(connection);
    const held = new Map<string, Record<string, unknown>[]>();
    for (const [, table] of classSteps[0]!.matchAll(/create table (\w+)/g))
      held.set(table!, await tables.all(`select * from ${table}`));
    const again = `drop schema "class_${id}" cascade; create schema "class_${id}"; ${classSteps[0]}`;
    await connection.lend((client) => client.query(again));
    for (const [table, all] of held) {
      const rows = all.map(({ author: _, rowid: __, ...row }) => row);
      await insertRows(tables, table, Object.keys(rows[0] ?? {}), rows.map(Object.values));
    }
    await tables.run('update course.classes set tables = 1 where id = ?', id);
    await connection.close();
  }

  it.each(['open', 'preview'] as const)(
    'has the same grades after an older version kept it in a database: two at once can %s it',
    async (how) => {
      await leaveInFirstTables();
      const [course, other] = await Promise.all([
        CourseClass[how](out, catalog),
        CourseClass.open(out, catalog),
      ]);
      expect(await readGrades(course)).toMatchObject(decemberGrades);
      await other.extend({ learner: 'bob', text: '2d', reason: '' });
      expect((await other.gradebook()).rows[1]).toMatchObject({ total: 10, extended: '2d' });
      await other.commentOverall({ learner: 'ada', text: 'Good' });
      await other.excuse({ learner: 'ada', excused: true, reason: '' });
      expect((await other.gradebook()).rows[0]).toMatchObject({ comment: 'Good', excused: true });
      expect((await other.history())[0]!.author).toBe('name not recorded');
      await course.close();
      await other.close();
    },
  );

  it('moves into a database whole, and is found there from then on', async () => {
    const options = { database: server.address, title: 'Week 1' };
    const moved = await CourseClass.begin(out, catalog, options);
    expect(await readGrades(moved)).toMatchObject(decemberGrades);
    expect(await moved.store.book.progress()).toEqual({ all: 5, done: 5 });
    await moved.override({
      learner: 'ada',
      exercise: decemberGrades.exercises[0].id,
      points: 1,
      reason: 'r',
    });
    await moved.close();
    expect(existsSync(join(out, 'class.db'))).toBe(false);

    const again = await CourseClass.open(out, catalog);
    const overrides = await again.store.book.byHand.overrides();
    expect(overrides.at(-1)).toMatchObject({ learner: 'ada', points: 1 });
    await again.close();
  });

  it('stays in its file when the database cannot be reached', async () => {
    const options = { database: 'postgres://nobody@127.0.0.1:1/school' };
    await expect(CourseClass.begin(out, catalog, options)).rejects.toThrow(
      'nothing is listening at that address',
    );
    const course = await CourseClass.open(out, catalog);
    expect(await readGrades(course)).toMatchObject(decemberGrades);
    await course.close();
  });

  it('names no password in its folder', async () => {
    const database = server.address.replace('teacher@', 'teacher:secret@');
    await (await CourseClass.begin(out, catalog, { database })).close();
    expect(readFileSync(join(out, 'database.json'), 'utf8')).not.toContain('secret');
  });

  const readNote = () => readFileSync(join(out, 'database.json'), 'utf8');
  const move = async (tell?: (line: string) => void) =>
    (await openStore(out, { database: server.address, title: 'Week 1', tell })).close();

  it('says where it is now, and leaves one complete file behind', async () => {
    const said: string[] = [];
    await move((line) => said.push(line));
    expect(said).toEqual([
      `The class is stored as "${JSON.parse(readNote()).class}" in the database ${server.address}.`,
      expect.stringContaining(join(out, 'class-before-database.db')),
    ]);
    expect(readdirSync(out).sort()).toEqual(['class-before-database.db', 'database.json']);
    const old = new StoreFile(join(out, 'class-before-database.db'));
    expect(old.one('select count(*) as n from works')).toEqual({ n: 16 });
    old.close();
  });

  it('is graded further in the database where a run in the file was killed', async () => {
    const job = '8f738d107bb9c5ca9322f1660fa0ac49';
    const old = new StoreFile(join(out, 'class.db'));
    old.run("update jobs set state = 'claimed', owner = 'killed', lease_ms = 1 where id = ?", job);
    old.close();
    await move();
    const { queue, close } = await openStore(out);
    await queue.begin(() => true);
    expect(await queue.claim('me', 1000)).toMatchObject([{ id: job }]);
    await close();
  });

  it('is not forgotten when another database is named by mistake', async () => {
    await move();
    const admin = await Connection.open(server.address);
    await admin.lend((client) => client.query('create database other'));
    await admin.close();
    const note = readNote();
    const other = server.address.replace(/postgres$/, 'other');
    await expect(openStore(out, { database: other })).rejects.toMatchObject({
      fix: expect.stringContaining(
        `It was in ${server.address}. Set COURSE_DATABASE to that address`,
      ),
    });
    expect(readNote()).toBe(note);
  });

  it('can be begun again after it was deleted, and the message says how', async () => {
    await move();
    const database = await ClassDatabase.open(server.address);
    await database.remove(JSON.parse(readNote()).class);
    await database.close();
    await expect(openStore(out)).rejects.toMatchObject({
      fix: expect.stringContaining(`delete ${join(out, 'database.json')}`),
    });
    rmSync(join(out, 'database.json'));
    await (await openStore(out)).close();
    expect(existsSync(join(out, 'class.db'))).toBe(true);
  });

  it('with a damaged note is told how to mend it', async () => {
    writeFileSync(join(out, 'database.json'), '{');
    await expect(openStore(out)).rejects.toThrow('is damaged');
  });
});
