// Grades a synthetic class with known grades twice: once undisturbed, and once while killing
// processes at random. For the full test, set CLASS_LEARNERS=300 CLASS_KILLS=20. The defaults are
// small to keep `npm test` fast.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { type Exercise, readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { applyMutant, readKillableMutants } from '../../../grader/engine/testing/exercises.ts';
import { getSandboxReport, openGrader, type ResultRecord } from '../../../grader/index.ts';
import { seededRandom } from '../../../libraries/kit/random.ts';
import { nightly } from '../../support/nightly.ts';
import { reportSkipped } from '../../support/report-skipped.ts';
import { killRandomProcess, startCourse, waitForExit } from './course-process.ts';
import { gradeWithWorkers } from './grade-with-workers.ts';
import { SyntheticClass, type SyntheticLearner } from './synthetic-class.ts';

const learners = Number(process.env.CLASS_LEARNERS ?? 15);
const kills = Number(process.env.CLASS_KILLS ?? 4);
const seed = Number(process.env.CLASS_SEED ?? 1);
const hasBubblewrap = (await getSandboxReport()).strength === 'bubblewrap';
if (!hasBubblewrap)
  reportSkipped('class grading needs a bubblewrap sandbox, which this machine lacks.');

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres) reportSkipped('distributed class grading, because PostgreSQL is not installed');

const allDone = /(\d+) of \1 grading jobs/;

interface Grade {
  readonly status: string;
  /** Null if the submission couldn't be graded. */
  readonly points: number | null;
}

describe.skipIf(!hasBubblewrap)(
  `a class of ${learners} (seed ${seed})`,
  { timeout: 1_200_000 },
  () => {
    const dir = mkdtempSync(join(tmpdir(), 'made-up class '));
    let syntheticClass: SyntheticClass;
    let expectedGrades: Map<string, Grade>;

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
      syntheticClass = new SyntheticClass(dir, exercises, mutants, seed);
      await syntheticClass.generate(learners);
      expectedGrades = await gradeDirectly(exercises, syntheticClass.learners, dir);
    }, 1_200_000);

    afterAll(() => rmSync(dir, { recursive: true, force: true }));

    it('gets exactly the expected grades', async () => {
      const { code, err } = await waitForExit(start('calm'));
      expect(code, `some entries are broken: ${err}`).toBe(1);
      expect(err, 'nothing but progress').toMatch(/^(?:\d+ of \d+ graded.*\n)*$/);
      expect(await readGrades('calm')).toEqual(listExpectedGrades());
    });

    it(`gets the same grades after ${kills} random process kills`, async () => {
      const killed = await gradeWithRandomKills('killed');
      expect(killed).toBe(kills);
      expect(await readGrades('killed')).toEqual(listExpectedGrades());
    });

    it.skipIf(!hasPostgres)(
      `gets the same grades from three workers despite ${kills} kills and database restarts`,
      nightly,
      async () => {
        const server = await TestPostgres.start();
        try {
          const faults = { server, kills, restarts: 2, seed };
          const outcome = await gradeWithWorkers(listArguments('shared'), faults);
          expect(outcome).toMatchObject({ kills, restarts: 2 });
          expect(outcome.end.out).toMatch(allDone);
          expect(await readGrades('shared')).toEqual(listExpectedGrades());
        } finally {
          await server.destroy();
        }
      },
    );

    it('is not regraded when nothing has changed', async () => {
      const before = await exportClass('calm', 'json');
      const { code, out } = await waitForExit(start('calm'));
      expect(code).toBe(1);
      expect(out).toMatch(allDone);
      expect(await exportClass('calm', 'json')).toBe(before);
    });

    it('has a report page that links to every learner', () => {
      const page = readFileSync(join(dir, 'calm', 'index.html'), 'utf8');
      expect(page).not.toContain('<b>Åsa');
      expect(page.match(/href="feedback\//g)?.length).toBeGreaterThanOrEqual(
        syntheticClass.learners.length,
      );
    });

    function listArguments(out: string): string[] {
      const files = [
        '--roster',
        join(dir, 'roster.csv'),
        '--assignment',
        join(dir, 'assignment.json'),
      ];
      const options = ['--out', join(dir, out), '--groups', 'teams', ...files];
      return ['class', 'grade', syntheticClass.submissionsDir, ...options];
    }

    const start = (out: string) => startCourse(...listArguments(out));

    async function exportClass(out: string, format: string): Promise<string> {
      return (
        await waitForExit(
          startCourse('class', 'export', '--out', join(dir, out), '--format', format),
        )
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

    function listExpectedGrades(): Record<string, Grade[]> {
      const ids = ['etcd/mvcc-store', 'scheduler/node-affinity'];
      return Object.fromEntries(
        syntheticClass.learners.map((learner) => [
          learner.id,
          ids.map((id) => gradeOf(learner, id)),
        ]),
      );
    }

    function gradeOf({ texts, daysLate, entry }: SyntheticLearner, id: string): Grade {
      const text = texts[id];
      if (entry === 'broken') return { status: 'not-gradable', points: null };
      if (text === undefined) return { status: 'not-submitted', points: 0 };
      const { status, points } = expectedGrades.get(`${id}\n${text}`)!;
      return { status, points: Math.round(points! * (1 - daysLate / 10) * 100) / 100 };
    }

    /**
     * Repeatedly kills the command, a worker or a sandbox, restarting the command whenever it exits.
     * Returns the number of kills.
     */
    async function gradeWithRandomKills(out: string): Promise<number> {
      const random = seededRandom(seed);
      let killCount = 0;
      for (let runs = 0; runs < kills + 5; runs += 1) {
        const run = start(out);
        const exited = waitForExit(run);
        let hasExited = false;
        exited.then(() => {
          hasExited = true;
        });
        while (!hasExited && killCount < kills) {
          await Promise.race([
            exited,
            new Promise((resolve) => setTimeout(resolve, 100 + random.intn(900))),
          ]);
          if (hasExited) break;
          if (killRandomProcess(run, random)) killCount += 1;
        }
        // Broken submissions and an interrupted run both exit with 1, so use the output to tell them
        // apart.
        const isDone = /Class report: .*\n/.test((await exited).out);
        if (isDone && killCount >= kills) return killCount;
        // Grading finished before all the kills, so start over for the rest.
        if (isDone) rmSync(join(dir, out), { recursive: true });
      }
      throw new Error(`the class did not end; ${killCount} kills`);
    }
  },
);

/**
 * Grades each distinct file directly with the grader, scaled to 50 points, to get the expected
 * grades.
 */
async function gradeDirectly(
  exercises: readonly Exercise[],
  syntheticLearners: readonly SyntheticLearner[],
  dir: string,
): Promise<Map<string, Grade>> {
  const expectedGrades = new Map<string, Grade>();
  const grader = await openGrader('required');
  for (const exercise of exercises) {
    for (const text of new Set(
      syntheticLearners.flatMap(({ texts }) => texts[exercise.id] ?? []),
    )) {
      const root = join(dir, 'direct');
      mkdirSync(join(root, exercise.component), { recursive: true });
      writeFileSync(join(root, exercise.file), text);
      const request = { exercise, root, owner: 'the truth', wallClockFactor: 200 };
      const record: ResultRecord = await grader.grade(request);
      const points = Math.round((record.points / record.maxPoints) * 50 * 100) / 100;
      expectedGrades.set(`${exercise.id}\n${text}`, { status: record.status, points });
    }
  }
  await grader.close();
  return expectedGrades;
}
