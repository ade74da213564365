import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CourseClass } from '../../../classroom/commands/class.ts';
import { parseAssignment } from '../../../classroom/inputs/assignment/assignment.ts';
import { graderVersion } from '../../../classroom/results/grading/grader-version.ts';
import { workOnClasses } from '../../../classroom/results/workers/work-on-classes.ts';
import { ClassDatabase } from '../../../classroom/store/postgres/class-database.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { writeProject } from '../../../classroom/testing/fake-projects.ts';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { canGrade } from '../../../cluster/goals/concierge/class/testing/projects.ts';
import type { Exercise } from '../../../exercises/index.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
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

  it.runIf(canGrade)(
    'grades a final project, but only with its own packages',
    async ({ signal }) => {
      const dir = createTempDir('project worker ');
      writeProject(join(dir, 'in/ada'), 2, 'python3 node_modules/tool.py');
      writeFiles(dir, { 'worker/concierge/node_modules/tool.py': '' });
      const readAssignment = (computer: string) =>
        parseAssignment('{"exercises":["concierge"]}', join(dir, computer, 'a.json'), []);
      const options = { database: server.address, title: 'Project' };
      const course = await CourseClass.openOrCreate(join(dir, 'week'), [], options);
      await course.enroll(join(dir, 'in'), readAssignment('teacher'), null);
      const shared = { concurrency: 1, sandbox: 'required' } as const;
      // This only queues the job.
      await course.grade(readAssignment('teacher'), { ...shared, signal: AbortSignal.abort() });

      const logged: string[] = [];
      const log = (line: string) => void logged.push(line);
      const work = (exercises: Exercise[]) =>
        workOnClasses({ ...options, ...shared, exercises, signal, log, onProgress: () => {} });
      expect(await work([])).toMatchObject({ graded: 0, rejected: [expect.any(String)] });
      expect(logged.at(-1)).toContain('--assignment FILE');
      expect(await work([readAssignment('worker').exercises[0]!.exercise])).toMatchObject({
        graded: 1,
      });
      expect((await course.gradebook()).rows[0]!.cells[0]).toMatchObject({ status: 'failed' });
      await course.close();
    },
  );
});
