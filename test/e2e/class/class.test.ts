// A made-up class with planted grades, graded twice: once in peace, once while processes are killed at random.
// CLASS_LEARNERS=300 CLASS_KILLS=20 is the full proof; without them a small class keeps `npm test` short.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { type Exercise, readCatalog } from '../../../exercises/catalog.ts';
import { seededRandom } from '../../../exercises/kit/random.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { applyMutant, readKillableMutants } from '../../../grader/engine/testing/exercises.ts';
import { getSandboxReport, openGrader, type ResultRecord } from '../../../grader/index.ts';
import { killOneOf, startCourse, waitForEnd } from './course-process.ts';
import { gradeWithWorkers } from './grade-with-workers.ts';
import { SyntheticClass, type SyntheticLearner } from './synthetic-class.ts';

const learners = Number(process.env.CLASS_LEARNERS ?? 15);
const kills = Number(process.env.CLASS_KILLS ?? 4);
const seed = Number(process.env.CLASS_SEED ?? 1);
const boxed = (await getSandboxReport()).strength === 'bubblewrap';
if (!boxed)
  console.warn('SKIPPED: a class is graded in a bubblewrap box, and this machine has none.');

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres)
  console.warn('SKIPPED: many computers grade a class, because PostgreSQL is not installed');

const allDone = /(\d+) of \1 grading jobs/;

interface Grade {
  readonly status: string;
  /** Null where nobody knows. */
  readonly points: number | null;
}

describe.skipIf(!boxed)(`a class of ${learners} (seed ${seed})`, { timeout: 1_200_000 }, () => {
  const dir = mkdtempSync(join(tmpdir(), 'made-up class '));
  let made: SyntheticClass;
  let truth: Map<string, Grade>;

  beforeAll(async () => {
    const exercises = readCatalog(courseRoot).filter(({ id }) =>
      ['etcd/mvcc-store', 'scheduler/node-affinity'].includes(id),
    );
    const mutants = new Map<string, string[]>();
    for (const exercise of exercises)
      mutants.set(
        exercise.id,
        (await readKillableMutants(exercise)).map((mutant) => applyMutant(exercise, mutant)),
      );
    made = new SyntheticClass(dir, exercises, mutants, seed);
    await made.generate(learners);
    truth = await gradeDirectly(exercises, made.learners, dir);
  }, 1_200_000);

  afterAll(() => rmSync(dir, { recursive: true, force: true }));

  it('gets exactly the planted grades', async () => {
    const { code, err } = await waitForEnd(start('calm'));
    expect(code, `some entries are broken: ${err}`).toBe(1);
    expect(err, 'nothing but progress').toMatch(/^(?:\d+ of \d+ graded.*\n)*$/);
    expect(await readGrades('calm')).toEqual(listPlantedGrades());
  });

  it(`gets the same after ${kills} kills of any of its processes at random moments`, async () => {
    const killed = await gradeAmongKills('killed');
    expect(killed).toBe(kills);
    expect(await readGrades('killed')).toEqual(listPlantedGrades());
  });

  it.skipIf(!hasPostgres)(
    `gets the same from three workers, of which ${kills} are killed, while the database restarts`,
    async () => {
      const server = await TestPostgres.start();
      try {
        const troubles = { server, kills, restarts: 2, seed };
        const befell = await gradeWithWorkers(listArguments('shared'), troubles);
        expect(befell).toMatchObject({ kills, restarts: 2 });
        expect(befell.end.out).toMatch(allDone);
        expect(await readGrades('shared')).toEqual(listPlantedGrades());
      } finally {
        await server.destroy();
      }
    },
  );

  it('is not graded again when nothing has changed', async () => {
    const before = await exportClass('calm', 'json');
    const { code, out } = await waitForEnd(start('calm'));
    expect(code).toBe(1);
    expect(out).toMatch(allDone);
    expect(await exportClass('calm', 'json')).toBe(before);
  });

  it('has a page that names every learner', () => {
    const page = readFileSync(join(dir, 'calm', 'index.html'), 'utf8');
    expect(page).not.toContain('<b>Åsa');
    expect(page.match(/href="feedback\//g)?.length).toBeGreaterThanOrEqual(made.learners.length);
  });

  function listArguments(out: string): string[] {
    const files = [
      '--roster',
      join(dir, 'roster.csv'),
      '--assignment',
      join(dir, 'assignment.json'),
    ];
    return ['class', 'grade', made.submissionsDir, '--out', join(dir, out), ...files];
  }

  const start = (out: string) => startCourse(...listArguments(out));

  async function exportClass(out: string, format: string): Promise<string> {
    return (
      await waitForEnd(startCourse('class', 'export', '--out', join(dir, out), '--format', format))
    ).out;
  }

  async function readGrades(out: string): Promise<Record<string, Grade[]>> {
    const { learners: rows } = JSON.parse(await exportClass(out, 'json')) as {
      learners: { id: string; exercises: Grade[] }[];
    };
    return Object.fromEntries(
      rows.map(({ id, exercises }) => [
        id,
        exercises.map(({ status, points }) => ({ status, points })),
      ]),
    );
  }

  function listPlantedGrades(): Record<string, Grade[]> {
    const ids = ['etcd/mvcc-store', 'scheduler/node-affinity'];
    return Object.fromEntries(
      made.learners.map((one) => [one.id, ids.map((id) => gradeOf(one, id))]),
    );
  }

  function gradeOf({ texts, daysLate, entry }: SyntheticLearner, id: string): Grade {
    const text = texts[id];
    if (entry === 'broken') return { status: 'not-gradable', points: null };
    if (text === undefined) return { status: 'not-submitted', points: 0 };
    const { status, points } = truth.get(`${id}\n${text}`)!;
    return { status, points: Math.round(points! * (1 - daysLate / 10) * 100) / 100 };
  }

  /** Kills the command, a lane or a box again and again, and starts the command anew when it is gone. Gives the number of kills. */
  async function gradeAmongKills(out: string): Promise<number> {
    const random = seededRandom(seed);
    let done = 0;
    for (let runs = 0; runs < kills + 5; runs += 1) {
      const run = start(out);
      const end = waitForEnd(run);
      let over = false;
      end.then(() => {
        over = true;
      });
      while (!over && done < kills) {
        await Promise.race([
          end,
          new Promise((resolve) => setTimeout(resolve, 100 + random.intn(900))),
        ]);
        if (over) break;
        if (killOneOf(run, random)) done += 1;
      }
      // Broken entries make it end with 1, as a stop does; what it printed last tells the two apart.
      const isDone = /Class report: .*\n/.test((await end).out);
      if (isDone && done >= kills) return done;
      // Too quick for so many kills: the rest of them hits a class that is begun anew.
      if (isDone) rmSync(join(dir, out), { recursive: true });
    }
    throw new Error(`the class did not end; ${done} kills`);
  }
});

/** What each distinct file earns of 50 points, as the grader itself says. */
async function gradeDirectly(
  exercises: readonly Exercise[],
  planted: readonly SyntheticLearner[],
  dir: string,
): Promise<Map<string, Grade>> {
  const truth = new Map<string, Grade>();
  const grader = await openGrader('required');
  for (const exercise of exercises)
    for (const text of new Set(planted.flatMap(({ texts }) => texts[exercise.id] ?? []))) {
      const root = join(dir, 'direct');
      mkdirSync(join(root, exercise.component), { recursive: true });
      writeFileSync(join(root, exercise.file), text);
      const request = { exercise, root, owner: 'the truth', wallClockFactor: 200 };
      const record: ResultRecord = await grader.grade(request);
      const points = Math.round((record.points / record.maxPoints) * 50 * 100) / 100;
      truth.set(`${exercise.id}\n${text}`, { status: record.status, points });
    }
  await grader.close();
  return truth;
}
