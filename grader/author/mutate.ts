import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles, secretFiles } from '../../exercises/index.ts';
import { createFailingSolutionError } from './failing-solution-error.ts';
import { findSurvivors } from './find-survivors.ts';
import { generateMutants } from './generate-mutants.ts';
import { findLearnerLines } from './learner-lines.ts';
import { readMutants } from './read-mutants.ts';
import { hashScoreInputs, type Score, writeScore } from './score.ts';
import { VariantGrader } from './variant-grader.ts';

/**
 * Runs mutation testing on the lines of the reference solution that a learner has to write. Saves
 * the score in the answer key and returns it.
 */
export async function mutateExercise(
  exercise: Exercise,
  onProgress: (done: number, total: number) => void,
): Promise<Score> {
  const reference = readFileSync(join(exercise.answerKey, secretFiles.reference), 'utf8');
  await assertReferencePasses(exercise, reference);
  const learnerLines = findLearnerLines(
    readFileSync(join(exercise.dir, publicFiles.stub), 'utf8'),
    reference,
  );
  // The learner doesn't write the code that the stub provides, so the suite doesn't have to catch
  // mistakes in it.
  const mutants = (await generateMutants(reference)).filter(({ line }) => learnerLines.has(line));
  const equivalent = await readEquivalentSources(exercise, reference);
  const survivors = await findSurvivors(exercise, mutants, onProgress);
  const proven = survivors.filter(({ text }) => equivalent.has(text));
  const unproven = survivors.filter(({ text }) => !equivalent.has(text));
  const killed = mutants.length - survivors.length;
  const score: Score = {
    score: Math.floor((1000 * killed) / (mutants.length - proven.length)) / 10,
    killed,
    all: mutants.length,
    equivalent: proven.length,
    survivors: unproven.map(({ line, change }) => `${line}: ${change}`),
    ...(await hashScoreInputs(exercise)),
  };
  writeScore(exercise, score);
  return score;
}

/**
 * Throws unless the reference passes. A suite that fails the reference would also fail every mutant
 * and score 100%.
 */
async function assertReferencePasses(exercise: Exercise, reference: string): Promise<void> {
  const grader = new VariantGrader(exercise);
  const record = await grader.grade(reference).finally(() => grader.close());
  if (record.status !== 'passed')
    throw createFailingSolutionError(join(exercise.answerKey, secretFiles.reference), record);
}

/** Returns the mutated source of every mutant that mutants.ts marks as equivalent. */
async function readEquivalentSources(
  { answerKey }: Exercise,
  reference: string,
): Promise<Set<string>> {
  const mutants = await readMutants(join(answerKey, secretFiles.mutants));
  return new Set(
    mutants
      .filter((mutant) => mutant.equivalent)
      .map(({ find, replace }) => reference.replace(find, () => replace)),
  );
}
