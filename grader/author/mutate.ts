import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles, secretFiles } from '../../exercises/index.ts';
import { explainRefusal } from './explain-refusal.ts';
import { findSurvivors } from './find-survivors.ts';
import { machineMutants } from './machine-mutants.ts';
import { findOwnLines } from './own-lines.ts';
import { readMutants } from './read-mutants.ts';
import { hashScored, type Score, writeScore } from './score.ts';
import { VariantBench } from './variant-bench.ts';

/** Grades every machine-made mutant of the lines that a learner writes, records the score beside the answer key and gives it. */
export async function mutateExercise(
  exercise: Exercise,
  progress: (done: number, all: number) => void,
): Promise<Score> {
  const reference = readFileSync(join(exercise.answerKey, secretFiles.reference), 'utf8');
  await requirePass(exercise, reference);
  const own = findOwnLines(readFileSync(join(exercise.dir, publicFiles.stub), 'utf8'), reference);
  // What the stub gives is no work of the learner's, so the suite need not notice mistakes in it.
  const mutants = (await machineMutants(reference)).filter(({ line }) => own.has(line));
  const equivalent = await equivalentTexts(exercise, reference);
  const survivors = await findSurvivors(exercise, mutants, progress);
  const proven = survivors.filter(({ text }) => equivalent.has(text));
  const unproven = survivors.filter(({ text }) => !equivalent.has(text));
  const killed = mutants.length - survivors.length;
  const score: Score = {
    score: Math.floor((1000 * killed) / (mutants.length - proven.length)) / 10,
    killed,
    all: mutants.length,
    equivalent: proven.length,
    survivors: unproven.map(({ line, change }) => `${line}: ${change}`),
    ...(await hashScored(exercise)),
  };
  writeScore(exercise, score);
  return score;
}

/** A suite that fails the reference fails every mutant as well, and would be given 100 %. */
async function requirePass(exercise: Exercise, reference: string): Promise<void> {
  const bench = new VariantBench(exercise);
  const record = await bench.grade(reference).finally(() => bench.close());
  if (record.status !== 'passed')
    throw explainRefusal(join(exercise.answerKey, secretFiles.reference), record);
}

/** The reference under each change that mutants.ts claims, with a reason, to make no difference. */
async function equivalentTexts({ answerKey }: Exercise, reference: string): Promise<Set<string>> {
  const named = await readMutants(join(answerKey, secretFiles.mutants));
  return new Set(
    named
      .filter((mutant) => mutant.equivalent)
      .map(({ find, replace }) => reference.replace(find, () => replace)),
  );
}
