import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { reportSkipped } from '../../test/support/report-skipped.ts';
import { CourseClass } from '../commands/class.ts';
import { insertRows } from './database.ts';
import { openStore } from './open-store.ts';
import { ClassDatabase } from './postgres/class-database.ts';
import { Connection } from './postgres/connection.ts';
import { PostgresDatabase } from './postgres/postgres-database.ts';
import { classMigrations } from './postgres/tables.ts';
import { findPostgres, TestPostgres } from './postgres/testing/start-postgres.ts';
import { StoreFile } from './store-file.ts';
import { decemberGrades } from './testing/december-grades.ts';

// Holds the same class from an older version that migrate.integration.test.ts uses.
const fixtureDir = join(import.meta.dirname, 'testing');
const file = gunzipSync(readFileSync(join(fixtureDir, 'class-of-december.db.gz')));
const catalog = readCatalog(courseRoot);

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres)
  reportSkipped('a class moves into a database, because PostgreSQL is not installed');

describe.skipIf(!hasPostgres)('moving a class from a file to PostgreSQL', () => {
  let server: TestPostgres;
  let out: string;
  beforeAll(async () => {
    server = await TestPostgres.start();
  });
  afterAll(() => server?.destroy());
  beforeEach(() => {
    out = mkdtempSync(join(tmpdir(), 'moved class '));
    writeFileSync(join(out, 'class.db'), file);
  });
  afterEach(() => rmSync(out, { recursive: true }));

  const readGrades = async (course: CourseClass) =>
    JSON.parse((await course.exportAs('json', {})).data as string);

  /** Moves the class to the database and reverts it to the first schema version. */
  async function createWithOldSchema(): Promise<void> {
    await (await openStore(out, { database: server.address })).close();
    const id = JSON.parse(readFileSync(join(out, 'database.json'), 'utf8')).class;
    const connection = await Connection.open(server.address, { schema: `"class_${id}"` });
    const tables = new PostgresDatabase(connection);
    const rowsByTable = new Map<string, Record<string, unknown>[]>();
    for (const [, table] of classMigrations[0]!.matchAll(/create table (\w+)/g))
      rowsByTable.set(table!, await tables.all(`select * from ${table}`));
    const recreateSql = `drop schema "class_${id}" cascade; create schema "class_${id}"; ${classMigrations[0]}`;
    await connection.withClient((client) => client.query(recreateSql));
    for (const [table, all] of rowsByTable) {
      const oldColumns = await tables.all(
        'select column_name from information_schema.columns where table_schema = ? and table_name = ?',
        `class_${id}`,
        table,
      );
      const names = oldColumns
        .map((one) => one.column_name as string)
        .filter((name) => name !== 'rowid');
      const rows = all.map((row) => names.map((name) => row[name]));
      await insertRows(tables, table, names, rows);
    }
    await tables.run('update course.classes set tables = 1 where id = ?', id);
    await connection.close();
  }

  it.each(['open', 'preview'] as const)(
    'keeps the grades of a class with an old schema when two commands access it at once (%s)',
    async (method) => {
      await createWithOldSchema();
      const [course, other] = await Promise.all([
        CourseClass[method](out, catalog),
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

  it('moves all data and reads from the database from then on', async () => {
    const options = { database: server.address, title: 'Week 1' };
    const moved = await CourseClass.openOrCreate(out, catalog, options);
    expect(await readGrades(moved)).toMatchObject(decemberGrades);
    expect(await moved.store.data.progress()).toEqual({ all: 5, done: 5 });
    await moved.override({
      learner: 'ada',
      exercise: decemberGrades.exercises[0].id,
      points: 1,
      reason: 'r',
    });
    await moved.close();
    expect(existsSync(join(out, 'class.db'))).toBe(false);

    const reopened = await CourseClass.open(out, catalog);
    const overrides = await reopened.store.data.adjustments.list('overrides');
    expect(overrides.at(-1)).toMatchObject({ learner: 'ada', points: 1 });
    await reopened.close();
  });

  it('keeps the class in its file if the database is unreachable', async () => {
    const options = { database: 'postgres://nobody@127.0.0.1:1/school' };
    await expect(CourseClass.openOrCreate(out, catalog, options)).rejects.toThrow(
      'nothing is listening at that address',
    );
    const course = await CourseClass.open(out, catalog);
    expect(await readGrades(course)).toMatchObject(decemberGrades);
    await course.close();
  });

  it("doesn't write the password to the output folder", async () => {
    const database = server.address.replace('teacher@', 'teacher:secret@');
    await (await CourseClass.openOrCreate(out, catalog, { database })).close();
    expect(readFileSync(join(out, 'database.json'), 'utf8')).not.toContain('secret');
  });

  const readLocationFile = () => readFileSync(join(out, 'database.json'), 'utf8');
  const move = async (log?: (line: string) => void) =>
    (await openStore(out, { database: server.address, title: 'Week 1', log })).close();

  it('reports the new location and leaves one self-contained backup file', async () => {
    const messages: string[] = [];
    await move((line) => messages.push(line));
    expect(messages).toEqual([
      `The class is stored as "${JSON.parse(readLocationFile()).class}" in the database ${server.address}.`,
      expect.stringContaining(join(out, 'class-before-database.db')),
    ]);
    expect(readdirSync(out).sort()).toEqual(['class-before-database.db', 'database.json']);
    const old = new StoreFile(join(out, 'class-before-database.db'));
    expect(old.get('select count(*) as n from works')).toEqual({ n: 16 });
    old.close();
  });

  it('resumes a job that a killed run had claimed in the file', async () => {
    const job = '8f738d107bb9c5ca9322f1660fa0ac49';
    const old = new StoreFile(join(out, 'class.db'));
    old.run("update jobs set state = 'claimed', owner = 'killed', lease_ms = 1 where id = ?", job);
    old.close();
    await move();
    const { queue, close } = await openStore(out);
    await queue.startRun(() => true);
    expect(await queue.claim('me', 1000)).toMatchObject([{ id: job }]);
    await close();
  });

  it('remembers the location when the wrong database is passed', async () => {
    await move();
    const admin = await Connection.open(server.address);
    await admin.withClient((client) => client.query('create database other'));
    await admin.close();
    const before = readLocationFile();
    const other = server.address.replace(/postgres$/, 'other');
    await expect(openStore(out, { database: other })).rejects.toMatchObject({
      fix: expect.stringContaining(
        `It was in ${server.address}. Set COURSE_DATABASE to that address`,
      ),
    });
    expect(readLocationFile()).toBe(before);
  });

  it('explains how to start over after the class is deleted', async () => {
    await move();
    const database = await ClassDatabase.open(server.address);
    await database.remove(JSON.parse(readLocationFile()).class);
    await database.close();
    await expect(openStore(out)).rejects.toMatchObject({
      fix: expect.stringContaining(`delete ${join(out, 'database.json')}`),
    });
    rmSync(join(out, 'database.json'));
    await (await openStore(out)).close();
    expect(existsSync(join(out, 'class.db'))).toBe(true);
  });

  it('reports a damaged database.json', async () => {
    writeFileSync(join(out, 'database.json'), '{');
    await expect(openStore(out)).rejects.toThrow('is damaged');
  });
});
