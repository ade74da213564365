import type { Exercise } from '../../exercises/index.ts';
import type { ResultRecord } from '../verdict/record.ts';
import type { MachineMutant } from './machine-mutants.ts';
import { VariantBench } from './variant-bench.ts';

/** An endless loop is a common mutant; the reference needs a few milliseconds a test. */
const mutantTimeLimitMs = 800;
const benches = 2;
const attempts = 5;

/** Those machine-made mutants that no fixed test notices. */
export async function findSurvivors(
  exercise: Exercise,
  mutants: readonly MachineMutant[],
  progress: (done: number, all: number) => void,
): Promise<MachineMutant[]> {
  const survived = new Set<MachineMutant>();
  const waiting = [...mutants];
  await Promise.all(
    Array.from({ length: benches }, async () => {
      const bench = new VariantBench({ ...exercise, timeLimitMs: mutantTimeLimitMs });
      for (let mutant = waiting.shift(); mutant; mutant = waiting.shift()) {
        const record = await judgeMutant(bench, mutant.text);
        if (record.status === 'passed' || (await needsRandomInput(bench, mutant.text, record)))
          survived.add(mutant);
        progress(mutants.length - waiting.length, mutants.length);
      }
      await bench.close();
    }),
  );
  return mutants.filter((mutant) => survived.has(mutant));
}

/**
 * Whether a text fails only tests with random input, so that another seed could let it pass.
 * `begun` is its grading up to a failure; the other tests are run only if that leaves the answer open.
 */
export async function needsRandomInput(
  bench: Pick<VariantBench, 'grade'>,
  text: string,
  begun: ResultRecord,
): Promise<boolean> {
  return !failsForEverySeed(begun) && !failsForEverySeed(await bench.grade(text));
}

function failsForEverySeed({ problem, tests }: ResultRecord): boolean {
  const failed = tests.filter(({ status }) => status === 'failed' || status === 'timed-out');
  return problem !== null || failed.some(({ seed }) => seed === null);
}

/** The verdict on a mutant. A machine that was too busy says nothing about it, so it is graded again, a few times. */
export async function judgeMutant(
  bench: Pick<VariantBench, 'gradeUntilFailed'>,
  text: string,
): Promise<ResultRecord> {
  for (let attempt = 1; ; attempt++) {
    const record = await bench.gradeUntilFailed(text);
    if (record.status !== 'error' && record.status !== 'not-gradable') return record;
    if (attempt === attempts)
      throw new Error(`a mutant couldn't be graded: ${record.problem?.message}`);
  }
}
