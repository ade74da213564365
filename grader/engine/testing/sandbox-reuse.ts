import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { seededRandom } from 'course/kit';
import { afterAll, expect } from 'vitest';
import { type Exercise, publicFiles, secretFiles } from '../../../exercises/catalog.ts';
import { Grader } from '../grader.ts';
import { applyMutant, readKillableMutants, readReferenceSource } from './exercises.ts';

/** Grades a solution. With an owner, it may share a sandbox with that owner's other files. */
type GradeSolution = (exercise: Exercise, text: string, owner?: string) => Promise<object>;

interface Solution {
  readonly exercise: Exercise;
  readonly name: string;
  readonly text: string;
}

/** Opens graders that close after the test file. */
export function openGraders(): GradeSolution {
  // One for files with an owner and one for files without, so that both can work in parallel.
  const sharedGrader = Grader.open();
  const isolatedGrader = Grader.open();
  let root: string | undefined;
  afterAll(async () => {
    await Promise.all([sharedGrader.close(), isolatedGrader.close()]);
    if (root) rmSync(root, { recursive: true });
  });

  return async (exercise, text, owner) => {
    root ??= mkdtempSync(join(tmpdir(), 'neighbours-'));
    const [grader, folder] = owner
      ? [sharedGrader, join(root, 'together')]
      : [isolatedGrader, join(root, 'alone')];
    const path = join(folder, exercise.file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    const { durationMs: _, ...record } = await grader.grade({
      exercise,
      root: folder,
      owner,
      wallClockFactor: 200,
    });
    // Where an infinite loop gets interrupted depends on timing.
    const nowhere = { did: [], at: null, calledFrom: undefined, code: undefined };
    const tests = record.tests.map((test) =>
      test.status === 'timed-out' ? { ...test, ...nowhere } : test,
    );
    return { ...record, tests };
  };
}

/** Grades the solutions in one shared sandbox and each in a fresh one, and compares the results. */
export async function expectSameVerdicts(
  gradeSolution: GradeSolution,
  solutions: readonly Solution[],
): Promise<void> {
  expect(solutions.length).toBeGreaterThan(8);
  for (const { exercise, name, text } of solutions) {
    const [shared, isolated] = await Promise.all([
      gradeSolution(exercise, text, 'ada'),
      gradeSolution(exercise, text),
    ]);
    expect.soft(shared, `${exercise.id} ${name}`).toEqual(isolated);
  }
}

/** Lists the solutions to these exercises in a fixed random order. */
export async function listShuffledSolutions(
  exercises: readonly Exercise[],
  limit: number,
): Promise<Solution[]> {
  const solutions = await Promise.all(exercises.map((each) => listSolutions(each, limit)));
  const random = seededRandom(1);
  return solutions
    .flat()
    .map((solution) => ({ solution, at: random.intn(1e9) }))
    .sort((a, b) => a.at - b.at)
    .map(({ solution }) => solution);
}

/**
 * Lists an exercise's reference solution and stub, and up to `limit` accepted solutions and mutants
 * each.
 */
async function listSolutions(exercise: Exercise, limit: number): Promise<Solution[]> {
  const accepted = join(exercise.answerKey, secretFiles.accepted);
  const mutants = (await readKillableMutants(exercise)).slice(0, limit);
  const texts = {
    reference: readReferenceSource(exercise),
    stub: readFileSync(join(exercise.dir, publicFiles.stub), 'utf8'),
    ...Object.fromEntries(
      (existsSync(accepted) ? readdirSync(accepted) : [])
        .slice(0, limit)
        .map((name) => [name, readFileSync(join(accepted, name), 'utf8')]),
    ),
    ...Object.fromEntries(mutants.map((mutant) => [mutant.name, applyMutant(exercise, mutant)])),
  };
  return Object.entries(texts).map(([name, text]) => ({ exercise, name, text }));
}
