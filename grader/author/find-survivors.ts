import type { Exercise } from '../../exercises/index.ts';
import type { ResultRecord } from '../verdict/record.ts';
import type { GeneratedMutant } from './generate-mutants.ts';
import { VariantGrader } from './variant-grader.ts';

/**
 * Kept short because many mutants loop forever. The reference solution needs only a few
 * milliseconds per test.
 */
const mutantTimeLimitMs = 800;
const concurrency = 2;
const maxAttempts = 5;

/** Returns the generated mutants that no test with fixed input catches. */
export async function findSurvivors(
  exercise: Exercise,
  mutants: readonly GeneratedMutant[],
  onProgress: (done: number, total: number) => void,
): Promise<GeneratedMutant[]> {
  const survived = new Set<GeneratedMutant>();
  const queue = [...mutants];
  await Promise.all(
    Array.from({ length: concurrency }, async () => {
      const grader = new VariantGrader({ ...exercise, timeLimitMs: mutantTimeLimitMs });
      for (let mutant = queue.shift(); mutant; mutant = queue.shift()) {
        const record = await gradeMutant(grader, mutant.text);
        // After a failure with random input, a later test may still catch it with a fixed one.
        const isCaught =
          failsForEverySeed(record) ||
          (record.status !== 'passed' && failsForEverySeed(await grader.grade(mutant.text)));
        if (!isCaught) survived.add(mutant);
        onProgress(mutants.length - queue.length, mutants.length);
      }
      await grader.close();
    }),
  );
  return mutants.filter((mutant) => survived.has(mutant));
}

/** Returns whether a solution fails without random input, so that no seed could let it pass. */
export function failsForEverySeed({ problem, tests }: ResultRecord): boolean {
  const failed = tests.filter(({ status }) => status === 'failed' || status === 'timed-out');
  return problem !== null || failed.some(({ seed }) => seed === null);
}

/**
 * Grades a mutant up to its first failure, since there are hundreds and many of them loop. Retries
 * a few times if the machine was too busy, because such a result says nothing about the mutant.
 */
export async function gradeMutant(
  grader: Pick<VariantGrader, 'grade'>,
  text: string,
): Promise<ResultRecord> {
  for (let attempt = 1; ; attempt++) {
    const record = await grader.grade(text, { bail: true, pointsOnly: true });
    if (record.status !== 'error' && record.status !== 'not-gradable') return record;
    if (attempt === maxAttempts)
      throw new Error(`a mutant couldn't be graded: ${record.problem?.message}`);
  }
}
