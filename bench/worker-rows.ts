import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { openOrCreateClass, readAssignment } from '../classroom/index.ts';
import type { Database } from '../classroom/store/database.ts';
import { openFileCopy } from '../classroom/store/file-store.ts';
import { Connection } from '../classroom/store/postgres/connection.ts';
import { PostgresDatabase } from '../classroom/store/postgres/postgres-database.ts';
import { findPostgres, TestPostgres } from '../classroom/store/postgres/testing/start-postgres.ts';
import type { Exercise } from '../exercises/catalog.ts';
import { median } from './measure.ts';
import { reportWaitingFor } from './report-waiting-for.ts';
import type { Row } from './row.ts';
import { writeAcceptedSolutions } from './write-solutions.ts';

const rounds = 3;
/** Only every nth exercise is graded, which is enough work to reach a steady rate. */
const exerciseStride = 3;
const minRatio = 0.9;

/**
 * Measures the cost of distributing a class's grading: two worker processes that share a PostgreSQL
 * database (`ours`) against one process running two jobs (`theirs`). A grading is one learner's
 * solution to one exercise. The rate is in gradings per second from the first result to the last,
 * and is the median of the rounds.
 */
export async function benchWorkers(
  program: string,
  folder: string,
  catalog: readonly Exercise[],
  learners: number,
): Promise<Row[]> {
  if (!findPostgres()) {
    console.error('*** SKIPPED: the workers row, because PostgreSQL is not installed ***');
    return [];
  }
  const exercises = catalog.filter((_, index) => index % exerciseStride === 0);
  const submissions = join(folder, 'in');
  for (let i = 0; i < learners; i++)
    writeAcceptedSolutions(join(submissions, `learner-${i}`), exercises, i);
  const text = JSON.stringify({ title: 'Bench', exercises: exercises.map(({ id }) => id) });
  const path = join(folder, 'assignment.json');
  writeFileSync(path, text);
  reportWaitingFor('PostgreSQL to start');
  const server = await TestPostgres.start();
  const [ours, theirs]: number[][] = [[], []];
  try {
    for (let round = 0; round < rounds; round++) {
      theirs!.push(
        await gradeInOneProcess(program, join(folder, `lanes-${round}`), submissions, path),
      );
      reportWaitingFor('a new class in the database');
      const out = join(folder, `workers-${round}`);
      const course = await openOrCreateClass(out, catalog, {
        database: server.address,
        title: 'Bench',
      });
      const assignment = await readAssignment({ text, path }, catalog);
      await course.enroll(submissions, assignment, null);
      // With no local jobs, this only queues the work for the workers.
      await course.grade(assignment, { concurrency: 0, sandbox: 'required' });
      await course.close();
      ours!.push(await gradeWithWorkers(program, server.address));
    }
  } finally {
    await server.destroy();
  }
  const rate = median(ours!);
  const peer = median(theirs!);
  const name = `two workers, ${learners * exercises.length} gradings`;
  const target = `>= ${minRatio}`;
  return [
    {
      name,
      ours: rate,
      peer: 'class grade --jobs 2',
      theirs: peer,
      unit: '/s',
      target,
      met: rate / peer >= minRatio,
    },
  ];
}

async function gradeInOneProcess(
  program: string,
  out: string,
  submissions: string,
  assignment: string,
): Promise<number> {
  const flags = ['--out', out, '--assignment', assignment, '--jobs', '2'];
  await runCourse(program, 'class', 'grade', submissions, ...flags);
  const { tables, close } = openFileCopy(out);
  return readRate(tables).finally(close);
}

/** Grades the most recently created class with two workers and returns the gradings per second. */
async function gradeWithWorkers(program: string, address: string): Promise<number> {
  const workerArgs = ['class', 'work', '--database', address, '--jobs', '1'];
  await Promise.all([runCourse(program, ...workerArgs), runCourse(program, ...workerArgs)]);
  const connection = await Connection.open(address, { schema: 'course' });
  const database = new PostgresDatabase(connection);
  const latestClass = await database.get('select id from classes order by begun_ms desc limit 1');
  await connection.close();
  const classConnection = await Connection.open(address, { schema: `"class_${latestClass!.id}"` });
  const rate = await readRate(new PostgresDatabase(classConnection));
  await classConnection.close();
  return rate;
}

async function readRate(tables: Database): Promise<number> {
  const sql =
    "select count(*) as n, min(done_ms) as first, max(done_ms) as last from jobs where state = 'done'";
  const row = (await tables.get(sql))!;
  return ((Number(row.n) - 1) / (Number(row.last) - Number(row.first))) * 1000;
}

async function runCourse(program: string, ...args: readonly string[]): Promise<void> {
  reportWaitingFor(`course ${args.slice(0, 2).join(' ')} to exit`);
  const { PATH, HOME } = process.env;
  await execa(process.execPath, [program, ...args], {
    env: { PATH, HOME },
    extendEnv: false,
    stdin: 'ignore',
    stdout: 'ignore',
  });
}
