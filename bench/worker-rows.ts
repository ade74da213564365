import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beginClass, readAssignment } from '../classroom/index.ts';
import type { Database } from '../classroom/store/database.ts';
import { readFileTables } from '../classroom/store/file-store.ts';
import { Connection } from '../classroom/store/postgres/connection.ts';
import { PostgresDatabase } from '../classroom/store/postgres/postgres-database.ts';
import { findPostgres, TestPostgres } from '../classroom/store/postgres/testing/start-postgres.ts';
import type { Exercise } from '../exercises/catalog.ts';
import { writeSolutions } from './learner-files.ts';
import { median } from './measure.ts';
import type { Row } from './row.ts';
import { nowWaitFor } from './waiting.ts';

const turns = 3;
/** Of all exercises, one in so many: enough work for a steady pace. */
const oneIn = 3;
const leastShare = 0.9;

/** Two workers with a database between them, beside two lanes of one process: gradings a second, from the first to the last. */
export async function workerRows(
  program: string,
  folder: string,
  catalog: readonly Exercise[],
  learners: number,
): Promise<Row[]> {
  if (!findPostgres()) {
    console.error('*** SKIPPED: the row workers, because PostgreSQL is not installed ***');
    return [];
  }
  const exercises = catalog.filter((_, index) => index % oneIn === 0);
  const submissions = join(folder, 'in');
  for (let i = 0; i < learners; i++)
    writeSolutions(join(submissions, `learner-${i}`), exercises, `learner ${i}`);
  const text = JSON.stringify({ title: 'Bench', exercises: exercises.map(({ id }) => id) });
  const path = join(folder, 'assignment.json');
  writeFileSync(path, text);
  nowWaitFor('a server of PostgreSQL');
  const server = await TestPostgres.start();
  const [ours, theirs]: number[][] = [[], []];
  try {
    for (let turn = 0; turn < turns; turn++) {
      theirs!.push(await gradeInLanes(program, join(folder, `lanes-${turn}`), submissions, path));
      nowWaitFor('a new class in the database');
      const out = join(folder, `workers-${turn}`);
      const course = await beginClass(out, catalog, {
        database: server.address,
        title: 'Bench',
      });
      const assignment = await readAssignment({ text, path }, catalog);
      await course.enroll(submissions, assignment, null);
      // Only the workers grade.
      await course.grade(assignment, { lanes: 0, sandbox: 'required' });
      await course.close();
      ours!.push(await gradeWithWorkers(program, server.address));
    }
  } finally {
    await server.end();
  }
  const [rate, peer] = [median(ours!), median(theirs!)];
  const name = `two workers, ${learners * exercises.length} gradings`;
  const target = `>= ${leastShare}`;
  return [
    {
      name,
      ours: rate,
      peer: 'two lanes of one process',
      theirs: peer,
      unit: '/s',
      target,
      met: rate / peer >= leastShare,
    },
  ];
}

async function gradeInLanes(
  program: string,
  out: string,
  submissions: string,
  assignment: string,
): Promise<number> {
  const files = ['--out', out, '--assignment', assignment, '--jobs', '2'];
  await run(program, 'class', 'grade', submissions, ...files);
  let rate = 0;
  await readFileTables(out, async (tables) => {
    rate = await readRate(tables);
  });
  return rate;
}

/** In the class that was begun last. */
async function gradeWithWorkers(program: string, address: string): Promise<number> {
  const work = ['class', 'work', '--database', address, '--jobs', '1'];
  await Promise.all([run(program, ...work), run(program, ...work)]);
  const connection = await Connection.open(address, { schema: 'course' });
  const database = new PostgresDatabase(connection);
  const last = await database.one('select id from classes order by begun_ms desc limit 1');
  await connection.close();
  const own = await Connection.open(address, { schema: `"class_${last!.id}"` });
  const rate = await readRate(new PostgresDatabase(own));
  await own.close();
  return rate;
}

async function readRate(tables: Database): Promise<number> {
  const sql =
    "select count(*) as n, min(done_ms) as first, max(done_ms) as last from jobs where state = 'done'";
  const row = (await tables.one(sql))!;
  return ((Number(row.n) - 1) / (Number(row.last) - Number(row.first))) * 1000;
}

function run(program: string, ...words: readonly string[]): Promise<void> {
  nowWaitFor(`the end of course ${words.slice(0, 2).join(' ')}`);
  const { PATH, HOME } = process.env;
  return new Promise((resolve, reject) => {
    spawn(process.execPath, [program, ...words], {
      env: { PATH, HOME },
      stdio: ['ignore', 'ignore', 'inherit'],
    }).once('exit', (code) =>
      code === 0 ? resolve() : reject(new Error(`course ${words.join(' ')} ended with ${code}`)),
    );
  });
}
