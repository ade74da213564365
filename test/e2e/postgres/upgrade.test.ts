import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { unpack } from '../../../classroom/results/setup/unpack.ts';
import { ClassDatabase } from '../../../classroom/store/postgres/class-database.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

reuseGradings();

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres) reportSkipped('upgrading a database, because PostgreSQL is not installed');

const id = 'week-1-970c';
const minuteMs = 60_000;
/** Leaves the class as if 0.12.0 had been killed with one job active and the others queued. */
const interruptGrading = `
  update jobs set state = 'waiting', status = null, points = null, record = null, done_ms = null;
  update jobs set state = 'claimed', owner = 'old', lease_ms = 1 where id = (select min(job) from works);
  insert into course_queue.job (name, data)
    select '${id}', jsonb_build_object('tree', tree, 'tries', tries) from jobs where state = 'waiting'`;
/** The permissions that the manual of 0.12.0 gave to workers. */
const workerGrants = `
  alter default privileges grant usage on schemas to worker;
  alter default privileges grant select, update on tables to worker;
  grant usage on schema course, course_queue, "class_${id}" to worker;
  grant select on all tables in schema course, course_queue to worker;
  grant select, update on all tables in schema "class_${id}" to worker;
  grant insert, update, delete on course_queue.job to worker`;

describe.skipIf(!hasPostgres)('a database from 0.12.0, which has the tables of pg-boss 10', () => {
  let root: string;
  let server: TestPostgres;
  let databaseCount = 0;
  beforeAll(async () => {
    root = mkdtempSync(join(tmpdir(), 'released classes '));
    const archive = join(courseRoot, 'classroom/store/testing/released-classes.tar.gz');
    await unpack(archive, join(root, 'weeks'));
    server = await TestPostgres.start();
    await query(server.address, 'create role owner login; create role worker login');
  });
  afterAll(async () => {
    await server?.destroy();
    rmSync(root, { recursive: true });
  });

  async function query(address: string, sql: string) {
    const client = new pg.Client(address);
    await client.connect();
    return (await client.query(sql).finally(() => client.end())).rows;
  }

  /** Restores the recorded class. Its owner isn't a superuser. */
  async function restore() {
    const dir = createTempDir('released class ');
    cpSync(join(root, 'weeks/0.12.0-postgres'), dir, { recursive: true, preserveTimestamps: true });
    const read = (path: string) => readFileSync(join(dir, path), 'utf8');
    const name = `week${++databaseCount}`;
    const addressOf = (user: string) =>
      server.address.replace('teacher@', `${user}@`).replace(/postgres$/, name);
    const execute = (sql: string) => query(addressOf('owner'), sql);
    await query(server.address, `create database ${name} owner owner`);
    await execute(read('database.sql'));
    await execute(`alter database ${name} set search_path to "class_${id}"`);
    const connect = async (user: string) => {
      const database = await ClassDatabase.open(addressOf(user));
      onTestFinished(() => database.close());
      return database;
    };
    return {
      addressOf,
      connect,
      execute,
      read,
      run(command: string, user = 'owner') {
        const location = { ...JSON.parse(read('week/database.json')), database: addressOf(user) };
        writeFileSync(join(dir, 'week/database.json'), JSON.stringify(location));
        return runCourseInProcess(dir, ['class', ...command.split(' ')]);
      },
      async openQueue(user: string) {
        const { queue, close } = await (await connect(user)).open(id);
        onTestFinished(close);
        return queue;
      },
      dumpOldQueue: () => execute("select schema_to_xml('course_queue', true, false, '')"),
    };
  }

  function listTotals(json: string): unknown[] {
    return JSON.parse(json).learners.map(({ total }: { total: number }) => total);
  }

  it('finishes the jobs that were queued or active, with the same grades', async () => {
    const week = await restore();
    await week.execute(interruptGrading);
    await week.run('grade --sandbox auto --out week');
    expect(await (await week.connect('owner')).unfinishedClasses()).toEqual([]);
    const { out } = await week.run('export --format json --out week');
    // The others have partial points, which depend on the tests of the day.
    expect(listTotals(out).slice(0, 2)).toEqual(listTotals(week.read('grades.json')).slice(0, 2));
  });

  it("can be read by a user who can't create the new queue", async () => {
    const week = await restore();
    await week.execute(workerGrants);
    const { out } = await week.run('export --format json --out week', 'worker');
    expect(listTotals(out)).toEqual(listTotals(week.read('grades.json')));
  });

  it('keeps its old queue during a preview', async () => {
    const week = await restore();
    await week.execute(interruptGrading);
    const before = await week.dumpOldQueue();
    const { queue, close } = await (await week.connect('owner')).openCopy(id);
    await queue.startRun(() => true);
    expect(await queue.claim('x', minuteMs)).not.toEqual([]);
    await close();
    expect(await week.dumpOldQueue()).toEqual(before);
  });

  it.each([
    ['an administrator', 'teacher'],
    ['its owner', 'owner'],
  ])('keeps the permissions of its users when %s upgrades it', async (_, user) => {
    const week = await restore();
    await week.execute(`${workerGrants}; ${interruptGrading}`);
    await (await week.connect(user)).migrate(id);
    await (await week.openQueue('owner')).startRun(() => true);
    const queue = await week.openQueue('worker');
    const [job] = await queue.claim('x', minuteMs);
    expect(await queue.record(job!.id, 'x', { failure: 'the power went' })).toBe('again');
  });

  it("takes an old worker's messages away, and rejects its new ones", async () => {
    const week = await restore();
    await week.execute(interruptGrading);
    await (await week.connect('owner')).migrate(id);
    await (await week.openQueue('owner')).startRun(() => true);
    expect(await week.execute('select * from course_queue.job')).toEqual([]);
    // Like pg-boss 10, this only sends a message if the queue exists.
    const send = 'insert into course_queue.job (name) select name from course_queue.queue';
    await expect(week.execute(send)).rejects.toThrow('no partition');
  });

  it.each([
    ['while it creates the new queue', "tg_tag = 'GRANT'"],
    ['while it migrates the class', "current_query() like '%alter table extensions%'"],
    ['while it drops the old messages', "tg_tag = 'DROP TABLE'"],
  ])('still upgrades after a process has stopped %s', async (_, condition) => {
    const week = await restore();
    await week.execute(`${workerGrants}; ${interruptGrading}`);
    await query(
      week.addressOf('teacher'),
      `create function public.stop() returns event_trigger language plpgsql as $$ begin
        if ${condition} then raise 'stopped'; end if;
      end $$;
      create event trigger stop on ddl_command_end execute function public.stop()`,
    );
    const upgrade = async () => {
      await (await week.connect('owner')).migrate(id);
      await (await week.openQueue('owner')).startRun(() => true);
    };
    const before = await week.dumpOldQueue();
    await expect(upgrade()).rejects.toThrow('stopped');
    expect(await week.dumpOldQueue()).toEqual(before);
    await query(week.addressOf('teacher'), 'drop event trigger stop');
    await upgrade();
    expect(await (await week.openQueue('worker')).claim('x', minuteMs)).not.toEqual([]);
  });

  it("removes a class's old queue with the class", async () => {
    const week = await restore();
    await week.execute(interruptGrading);
    await (await week.connect('owner')).remove(id);
    const sql = 'select name from course_queue.queue union select name from course_queue.job';
    expect(await week.execute(sql)).toEqual([]);
  });

  // Nothing runs pg-boss's own migrations. If an upgrade changes this version, stored databases need
  // them (`getMigrationPlans`), or another new schema.
  it('gets version 50 of the tables of pg-boss', async () => {
    const week = await restore();
    await (await week.connect('owner')).migrate(id);
    const sql = 'select version from course_queue_v2.version';
    expect(await week.execute(sql)).toEqual([{ version: 50 }]);
  });
});
