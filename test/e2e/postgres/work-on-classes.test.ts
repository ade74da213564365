import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { graderVersion } from '../../../classroom/grading/grader-version.ts';
import { ClassDatabase } from '../../../classroom/store/postgres/class-database.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { workOnClasses } from '../../../classroom/workers/work-on-classes.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres) reportSkipped('a worker, because PostgreSQL is not installed');

describe.skipIf(!hasPostgres)('a worker', () => {
  let server: TestPostgres;
  beforeAll(async () => {
    server = await TestPostgres.start();
  });
  afterAll(() => server?.destroy());

  it("exits cleanly when the class it's waiting on is deleted, as happens with previews", async ({
    signal,
  }) => {
    const database = await ClassDatabase.open(server.address);
    const id = await database.add('Week 1');
    const { data, queue, close } = await database.open(id);
    const exercise = 'etcd/watch';
    const tree = 't';
    await queue.put([{ id: 'a', exercise, tree, file: 'f.ts', suite: 's' }]);
    await data.enroll([], [{ learner: 'ada', exercise, job: 'a', missing: null }]);
    await data.facts.set('demand', { course: graderVersion, sandbox: 'none' });
    await queue.startRun(() => true);
    await queue.claim('somebody else', 1e9);
    await close();

    const logged: string[] = [];
    const result = workOnClasses({
      database: server.address,
      exercises: [],
      concurrency: 2,
      sandbox: 'none',
      signal,
      log: (line) => void logged.push(line),
      onProgress: () => {},
    });
    await expect.poll(() => logged).not.toEqual([]);
    await sleep(100);
    await database.remove(id);
    expect(await result).toEqual({ graded: 0, isDone: true, rejected: [] });
    await database.close();
  });
});
