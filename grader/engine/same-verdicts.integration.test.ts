import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { type Exercise, publicFiles, readCatalog, secretFiles } from '../../exercises/catalog.ts';
import { defineSample } from '../../test/support/nightly.ts';
import { courseRoot } from '../course-root.ts';
import { Grader } from './grader.ts';
import { applyMutant, fixtureRoot, readKillableMutants } from './testing/exercises.ts';
import { runPlainVitest, type Verdicts } from './testing/plain-vitest.ts';

// The seed that plain vitest uses. See grader/engine/testing/fixed-seed.ts.
const seed = 1;
const folder = mkdtempSync(join(tmpdir(), 'course-verdicts-'));
const grader = Grader.open();
const isComplete = (exercise: Exercise) =>
  [secretFiles.suite, secretFiles.reference, secretFiles.mutants].every((file) =>
    existsSync(join(exercise.answerKey, file)),
  );
const catalog = readCatalog(courseRoot);
const getComponent = ({ id }: Exercise) => id.split('/')[0]!;
/** Starting plain vitest is slow, so it runs a whole component's suites at once. */
const groups = new Map([
  ['the fixture', readCatalog(fixtureRoot).filter(isComplete)],
  ...catalog
    .map(getComponent)
    .map((name) => [name, catalog.filter((each) => getComponent(each) === name)] as const),
]);
const tierOf = defineSample([...groups.keys()], ['the fixture', 'start']);

afterAll(async () => {
  await grader.close();
  rmSync(folder, { recursive: true });
});

/**
 * Returns the engine's verdict for each test, or null if the solution times out, since plain vitest
 * couldn't stop it.
 */
async function gradeWithEngine(exercise: Exercise, root: string): Promise<Verdicts | null> {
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

/**
 * Grades one solution per exercise with both the engine and plain vitest, and expects the same
 * verdicts. Returns the engine's.
 */
async function gradeBothWays(
  exercises: readonly Exercise[],
  getSolution: (exercise: Exercise) => Promise<string | undefined>,
) {
  const root = mkdtempSync(join(folder, 'texts-'));
  const engine = new Map<string, Verdicts>();
  for (const exercise of exercises) {
    const text = await getSolution(exercise);
    if (text === undefined) continue;
    const path = join(root, exercise.file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    const verdicts = await gradeWithEngine(exercise, root);
    if (verdicts) engine.set(exercise.id, verdicts);
    else rmSync(path);
  }
  const plain = await runPlainVitest(root, [...engine.keys()]);
  for (const [id, verdicts] of engine) expect(plain.get(id), id).toEqual(verdicts);
  return engine;
}

const allPassed = (verdicts: Verdicts) => Object.values(verdicts).every((passed) => passed);

// The author check and vitest.suites.config.ts already verify that both pass every reference. The
// two tests run concurrently, so the engine grades one while plain vitest runs the other.
for (const [name, exercises] of groups)
  describe(`the engine and plain vitest agree on every test of ${name}`, {
    ...tierOf(name),
    timeout: 600_000,
    concurrent: true,
  }, () => {
    it('both fail every stub', async () => {
      const readStub = ({ dir }: Exercise) => readFileSync(join(dir, publicFiles.stub), 'utf8');
      const engine = await gradeBothWays(exercises, async (exercise) => readStub(exercise));
      for (const [id, verdicts] of engine) expect(allPassed(verdicts), id).toBe(false);
    });

    it('both fail a mutant of every exercise', async () => {
      const engine = await gradeBothWays(exercises, async (exercise) => {
        const [mutant] = await readKillableMutants(exercise);
        return mutant && applyMutant(exercise, mutant);
      });
      for (const [id, verdicts] of engine) expect(allPassed(verdicts), id).toBe(false);
    });
  });
