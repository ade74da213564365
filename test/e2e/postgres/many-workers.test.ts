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
import { seededRandom } from '../../../exercises/kit/random.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { createFakeRecord } from '../../../grader/verdict/testing/fake-record.ts';

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres) console.warn('SKIPPED: many workers, because PostgreSQL is not installed');

const minute = 60_000;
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

/** As the manual gives them. */
const rightsOfWorkers = /```sql\n([^`]*)```/.exec(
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

  async function beginClass(size = learners.length): Promise<{ id: string; store: ClassStore }> {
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

  async function ask(address: string, sql: string): Promise<Record<string, unknown>[]> {
    const connection = await Connection.open(address);
    const { rows } = await connection.withClient((client) => client.query(sql));
    await connection.close();
    return rows;
  }

  it('loses no file while they stop, vanish and have trouble', async ({ signal }) => {
    const { id, store } = await beginClass();
    const random = seededRandom(1);
    const stores = await Promise.all(Array.from({ length: 8 }, () => database.open(id)));
    const work = async ({ queue, data }: ClassStore, owner: string) => {
      // A lost file stays open, and the test runs out of time.
      while (!signal.aborted) {
        const claimed = await queue.claim(owner, 20);
        if (claimed.length === 0 && !(await data.hasUnfinishedJobs())) return;
        if (claimed.length === 0) await sleep(5);
        for (const [index, job] of claimed.entries()) {
          const fate = random.intn(10);
          if (fate === 0)
            await queue.release(
              claimed.slice(index).map((each) => each.id),
              owner,
            );
          if (fate <= 1) break;
          const result = fate < 5 ? { failure: 'the power went' } : { record: createFakeRecord() };
          await queue.record(job.id, owner, result);
        }
      }
    };
    await Promise.all(stores.flatMap((each, a) => [0, 1].map((b) => work(each, `w ${a} ${b}`))));
    expect(await store.data.progress()).toEqual({ all: jobs.length, done: jobs.length });
    await Promise.all([store, ...stores].map((each) => each.close()));
  });

  it('can be enrolled by two teachers at once', async () => {
    const { id, store } = await beginClass();
    const other = await database.open(id);
    for (let size = 60; size > 50; size -= 2)
      await Promise.all([enroll(store, size), enroll(other, size - 1)]);
    const count = (await store.data.learners()).length;
    expect(await store.data.works()).toHaveLength(count * 3);
    await Promise.all([store.close(), other.close()]);
  });

  it('goes on after a move into the database in the middle of a grading', async () => {
    const { id, store } = await beginClass(1);
    await ask(
      server.address,
      `update "class_${id}".jobs set state = 'claimed', owner = 'gone', lease_ms = 1`,
    );
    expect(await store.queue.claim('x', minute)).toHaveLength(3);
    await store.close();
  });

  it('keeps a message with a character that PostgreSQL has no place for', async () => {
    const { store } = await beginClass(1);
    for (let tries = 0; tries < 3; tries += 1)
      for (const { id } of await store.queue.claim('x', minute))
        await store.queue.record(id, 'x', { failure: 'a \0 here' });
    const told = { aside: 'a \uFFFD here (3 times)' };
    expect(await store.data.summary(jobs[0]!.id)).toMatchObject(told);
    await store.close();
  });

  it('shows each record once while others are made', async () => {
    const { id, store } = await beginClass(1);
    const record = JSON.stringify(createFakeRecord()).replaceAll("'", "''");
    const add = (ids: string) =>
      ask(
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

  it('is not in the way of others that begin and end', async () => {
    const { store } = await beginClass();
    const isOver = Promise.all(
      Array.from({ length: 6 }, async () => {
        const own = await ClassDatabase.open(server.address);
        for (let i = 0; i < 3; i += 1) {
          const id = await own.add('Short');
          const one = await own.open(id);
          await enroll(one, 3);
          await one.queue.claim('x', minute);
          await one.close();
          await own.remove(id);
        }
        await own.close();
      }),
    );
    for (let claimed = 1; claimed > 0; ) claimed = (await store.queue.claim('x', minute)).length;
    await isOver;
    const sql = 'select sum(deadlocks)::integer as deadlocks from pg_stat_database';
    expect(await ask(server.address, sql)).toEqual([{ deadlocks: 0 }]);
    await store.close();
  });

  /** The address of another database of the server. */
  async function createDatabase(name: string): Promise<string> {
    await ask(server.address, `create database ${name}`);
    return server.address.replace(/postgres$/, name);
  }

  it('can be the first in a database that many find empty at once', async () => {
    const address = await createDatabase('empty');
    const all = await Promise.all(Array.from({ length: 10 }, () => ClassDatabase.open(address)));
    expect(await all[0]!.classes()).toEqual([]);
    await Promise.all(all.map((each) => each.close()));
  });

  it('can be graded by a user with few rights', async () => {
    const address = await createDatabase('shared');
    const teacher = await ClassDatabase.open(address);
    await ask(address, `create role worker login; ${rightsOfWorkers}`);
    const id = await teacher.add('Week 1');
    const store = await teacher.open(id);
    await enroll(store, 1);

    const own = await ClassDatabase.open(address.replace('teacher@', 'worker@'));
    expect(await own.unfinishedClasses()).toEqual([{ id, title: 'Week 1' }]);
    const { queue, submissions, close } = await own.open(id);
    const claimed = (await queue.claim('x', minute)).map((each) => each.id);
    await queue.release(claimed, 'x');
    expect(await queue.claim('x', minute)).toHaveLength(3);
    expect(await queue.record(claimed[0]!, 'x', { record: createFakeRecord() })).toBe('done');
    expect(await queue.record(claimed[1]!, 'x', { failure: 'the power went' })).toBe('again');
    expect(await submissions!.get('none')).toBeUndefined();
    await expect(own.remove(id)).rejects.toThrow("this user doesn't have permission");
    await Promise.all([close(), store.close()]);
    await Promise.all([own.close(), teacher.close()]);
  });
});
