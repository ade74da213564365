import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { type Exercise, publicFiles, readCatalog, secretFiles } from '../../exercises/catalog.ts';
import { splitCases } from '../../test/support/nightly.ts';
import { courseRoot } from '../course-root.ts';
import { Grader } from './grader.ts';
import { applyMutant, fixtureRoot, readKillableMutants } from './testing/exercises.ts';
import { runPlainVitest, type Verdicts } from './testing/plain-vitest.ts';

// The seed that plain vitest has: grader/engine/testing/fixed-seed.ts.
const seed = 1;
const folder = mkdtempSync(join(tmpdir(), 'course-verdicts-'));
const grader = Grader.open();
const isComplete = (exercise: Exercise) =>
  [secretFiles.suite, secretFiles.reference, secretFiles.mutants].every((file) =>
    existsSync(join(exercise.answerKey, file)),
  );
const all = [fixtureRoot, courseRoot].flatMap(readCatalog).filter(isComplete);

afterAll(async () => {
  await grader.close();
  rmSync(folder, { recursive: true });
});

/** What the engine says of a text; null for one that takes for ever, which plain vitest cannot stop. */
async function gradeByEngine(exercise: Exercise, root: string): Promise<Verdicts | null> {
  const record = await grader.grade({
    exercise,
    root,
    seed,
    wallClockFactor: 200,
    owner: 'the author',
  });
  if (record.problem) throw new Error(`${exercise.id}: ${record.problem.message}`);
  if (record.status === 'timed-out') return null;
  return Object.fromEntries(record.tests.map(({ id, status }) => [id, status === 'passed']));
}

/** Grades one text of each exercise by both; gives what the engine says. */
async function gradeBothWays(
  exercises: readonly Exercise[],
  textOf: (exercise: Exercise) => Promise<string | undefined>,
) {
  const root = mkdtempSync(join(folder, 'texts-'));
  const engine = new Map<string, Verdicts>();
  for (const exercise of exercises) {
    const text = await textOf(exercise);
    if (text === undefined) continue;
    const path = join(root, exercise.file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    const verdicts = await gradeByEngine(exercise, root);
    if (verdicts) engine.set(exercise.id, verdicts);
    else rmSync(path);
  }
  const plain = await runPlainVitest(root, [...engine.keys()]);
  for (const [id, verdicts] of engine) expect(plain.get(id), id).toEqual(verdicts);
  return engine;
}

const havePassed = (verdicts: Verdicts) => Object.values(verdicts).every((passed) => passed);

// That both pass every reference is proved elsewhere: by the author check and by vitest.suites.config.ts.
// While one is graded by plain vitest, the engine grades the other.
for (const [exercises, tier] of splitCases([all.slice(0, 3), all.slice(3)]))
  describe(`the engine and plain vitest give the same verdict in ${exercises.length} exercises, test by test`, {
    ...tier,
    timeout: 600_000,
    concurrent: true,
  }, () => {
    it('on every stub: it fails', async () => {
      const stub = ({ dir }: Exercise) => readFileSync(join(dir, publicFiles.stub), 'utf8');
      const engine = await gradeBothWays(exercises, async (exercise) => stub(exercise));
      for (const [id, verdicts] of engine) expect(havePassed(verdicts), id).toBe(false);
    });

    it('on a mutant of every exercise: it fails', async () => {
      const engine = await gradeBothWays(exercises, async (exercise) => {
        const [mutant] = await readKillableMutants(exercise);
        return mutant && applyMutant(exercise, mutant);
      });
      for (const [id, verdicts] of engine) expect(havePassed(verdicts), id).toBe(false);
    });
  });
