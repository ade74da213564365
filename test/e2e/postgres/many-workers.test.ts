import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ClassStore } from '../../../classroom/store/class-store.ts';
import type { NewJob } from '../../../classroom/store/job-queue.ts';
import type { StoredLearner, StoredWork } from '../../../classroom/store/parse-rows.ts';
import { ClassDatabase } from '../../../classroom/store/postgres/class-database.ts';
import { Connection } from '../../../classroom/store/postgres/connection.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { createFakeRecord } from '../../../grader/verdict/testing/fake-record.ts';
import { seededRandom } from '../../../libraries/kit/random.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres) reportSkipped('many workers, because PostgreSQL is not installed');

const minuteMs = 60_000;
const exercises = ['etcd/watch', 'etcd/lease', 'etcd/txn'];
const learners = Array.from({ length: 60 }, (_, index): StoredLearner => {
  const id = `learner-${index}`;
  return {
    id,
    name: id,
    email: '',
    group: '',
    extension: null,
    entry: id,
    kind: 'folder',
    tree: id,
    submittedMs: 1,
    problem: null,
    remarks: [],
    inRoster: true,
  };
});
const jobs = learners.flatMap(({ id: tree }) =>
  exercises.map((exercise): NewJob => {
    return { id: `${tree} ${exercise}`, exercise, tree, file: 'f.ts', suite: 's' };
  }),
);
const works = jobs.map(({ id: job, tree: learner, exercise }): StoredWork => {
  return { learner, exercise, job, missing: null };
});

/** The SQL grants from the manual. */
const workerGrants = /```sql\n([^`]*)```/.exec(
  readFileSync(join(courseRoot, 'docs/workers.md'), 'utf8'),
)![1]!;

describe.skipIf(!hasPostgres)('a class with many workers', () => {
  let server: TestPostgres;
  let database: ClassDatabase;
  beforeAll(async () => {
    server = await TestPostgres.start();
    database = await ClassDatabase.open(server.address);
  });
  afterAll(async () => {
    await database?.close();
    await server?.destroy();
  });

  async function createClass(size = learners.length): Promise<{ id: string; store: ClassStore }> {
    const id = await database.add('Week 1');
    const store = await database.open(id);
    await enroll(store, size);
    return { id, store };
  }

  async function enroll({ queue, data }: ClassStore, size: number): Promise<void> {
    await queue.put(jobs.slice(0, size * exercises.length));
    await data.enroll(learners.slice(0, size), works.slice(0, size * exercises.length));
    await queue.startRun(() => true);
  }

  async function query(address: string, sql: string): Promise<Record<string, unknown>[]> {
    const connection = await Connection.open(address);
    const { rows } = await connection.withClient((client) => client.query(sql));
    await connection.close();
    return rows;
  }

  it('loses no job when workers stop, disappear or fail', async ({ signal }) => {
    const { id, store } = await createClass();
    const random = seededRandom(1);
    const stores = await Promise.all(Array.from({ length: 8 }, () => database.open(id)));
    const runWorker = async ({ queue, data }: ClassStore, owner: string) => {
      // A lost job would stay unfinished, and the test would time out.
      while (!signal.aborted) {
        const claimed = await queue.claim(owner, 20);
        if (claimed.length === 0 && !(await data.hasUnfinishedJobs())) return;
        if (claimed.length === 0) await sleep(5);
        for (const [index, job] of claimed.entries()) {
          const roll = random.intn(10);
          if (roll === 0)
            await queue.release(
              claimed.slice(index).map((each) => each.id),
              owner,
            );
          if (roll <= 1) break;
          const result = roll < 5 ? { failure: 'the power went' } : { record: createFakeRecord() };
          await queue.record(job.id, owner, result);
        }
      }
    };
    await Promise.all(
      stores.flatMap((each, a) => [0, 1].map((b) => runWorker(each, `w ${a} ${b}`))),
    );
    expect(await store.data.progress()).toEqual({ all: jobs.length, done: jobs.length });
    await Promise.all([store, ...stores].map((each) => each.close()));
  });

  it('hands out submissions in order, whatever order their messages are stored in', async () => {
    const { store } = await createClass();
    await query(
      server.address,
      `with taken as (delete from course_queue_v2.job_common returning *)
      insert into course_queue_v2.job_common select * from taken order by id`,
    );
    for (const { tree } of learners)
      expect((await store.queue.claim('x', minuteMs))[0]).toMatchObject({ tree });
    await store.close();
  });

  it('can be enrolled by two teachers concurrently', async () => {
    const { id, store } = await createClass();
    const other = await database.open(id);
    for (let size = 60; size > 50; size -= 2)
      await Promise.all([enroll(store, size), enroll(other, size - 1)]);
    const count = (await store.data.learners()).length;
    expect(await store.data.works()).toHaveLength(count * 3);
    await Promise.all([store.close(), other.close()]);
  });

  it('resumes grading after being moved into the database midway', async () => {
    const { id, store } = await createClass(1);
    await query(
      server.address,
      `update "class_${id}".jobs set state = 'claimed', owner = 'gone', lease_ms = 1`,
    );
    expect(await store.queue.claim('x', minuteMs)).toHaveLength(3);
    await store.close();
  });

  it("stores a message containing a NUL character, which PostgreSQL can't represent", async () => {
    const { store } = await createClass(1);
    for (let tries = 0; tries < 3; tries += 1) {
      for (const { id } of await store.queue.claim('x', minuteMs))
        await store.queue.record(id, 'x', { failure: 'a \0 here' });
    }
    const expected = { aside: 'a \uFFFD here (3 times)' };
    expect(await store.data.summary(jobs[0]!.id)).toMatchObject(expected);
    await store.close();
  });

  it('yields each record once while others are being added', async () => {
    const { id, store } = await createClass(1);
    const record = JSON.stringify(createFakeRecord()).replaceAll("'", "''");
    const add = (ids: string) =>
      query(
        server.address,
        `set search_path = "class_${id}";
        insert into jobs (id, exercise, tree, file, suite, state, record)
          select n, 'other', n, 'f.ts', 's', 'done', '${record}' from ${ids} as n;
        insert into works (learner, exercise, attempt, job, since_ms)
          select n, 'other', 1, n, 0 from ${ids} as n`,
      );
    await add('generate_series(1000, 1500)');
    const seen: string[] = [];
    for await (const [job] of store.data.records('other')) {
      if (seen.length % 100 === 0)
        await add(`generate_series(${100 + seen.length}, ${109 + seen.length})`);
      seen.push(job);
    }
    expect(seen.filter((job) => job.length === 4)).toHaveLength(501);
    expect(new Set(seen).size).toBe(seen.length);
    await store.close();
  });

  it("doesn't deadlock with other classes being created and removed", async () => {
    const { store } = await createClass();
    const othersFinished = Promise.all(
      Array.from({ length: 6 }, async () => {
        const otherDatabase = await ClassDatabase.open(server.address);
        for (let i = 0; i < 3; i += 1) {
          const id = await otherDatabase.add('Short');
          const otherStore = await otherDatabase.open(id);
          await enroll(otherStore, 3);
          await otherStore.queue.claim('x', minuteMs);
          await otherStore.close();
          await otherDatabase.remove(id);
        }
        await otherDatabase.close();
      }),
    );
    for (let claimed = 1; claimed > 0;) claimed = (await store.queue.claim('x', minuteMs)).length;
    await othersFinished;
    const sql = 'select sum(deadlocks)::integer as deadlocks from pg_stat_database';
    expect(await query(server.address, sql)).toEqual([{ deadlocks: 0 }]);
    await store.close();
  });

  /** Creates another database on the server and returns its URL. */
  async function createDatabase(name: string): Promise<string> {
    await query(server.address, `create database ${name}`);
    return server.address.replace(/postgres$/, name);
  }

  it('can start in an empty database that many clients initialize at once', async () => {
    const address = await createDatabase('empty');
    const databases = await Promise.all(
      Array.from({ length: 10 }, () => ClassDatabase.open(address)),
    );
    expect(await databases[0]!.classes()).toEqual([]);
    await Promise.all(databases.map((each) => each.close()));
  });

  it('can be graded by a user with minimal privileges', async () => {
    const address = await createDatabase('shared');
    const teacher = await ClassDatabase.open(address);
    await query(address, `create role worker login; ${workerGrants}`);
    const id = await teacher.add('Week 1');
    const store = await teacher.open(id);
    await enroll(store, 1);

    const otherDatabase = await ClassDatabase.open(address.replace('teacher@', 'worker@'));
    expect(await otherDatabase.unfinishedClasses()).toEqual([{ id, title: 'Week 1' }]);
    const { queue, submissions, close } = await otherDatabase.open(id);
    const claimed = (await queue.claim('x', minuteMs)).map((each) => each.id);
    await queue.release(claimed, 'x');
    expect(await queue.claim('x', minuteMs)).toHaveLength(3);
    expect(await queue.record(claimed[0]!, 'x', { record: createFakeRecord() })).toBe('done');
    expect(await queue.record(claimed[1]!, 'x', { failure: 'the power went' })).toBe('again');
    expect(await submissions!.get('none')).toBeUndefined();
    await expect(otherDatabase.remove(id)).rejects.toThrow("this user doesn't have permission");
    await Promise.all([close(), store.close()]);
    await Promise.all([otherDatabase.close(), teacher.close()]);
  });
});
