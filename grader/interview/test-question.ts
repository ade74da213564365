import { applyMutation } from './mutations.ts';
import type { Question } from './question.ts';
import type { Solution } from './solution.ts';
import { wordTestFailure } from './wording.ts';

const maxTries = 12;
/** A mistake that fails more tests has too many plausible explanations. */
const maxFailedTests = 3;

/**
 * Finds a question whose symptom is the list of tests that a mistake fails. It's the last resort for
 * code that can't be replayed, such as code that keeps its state in closures.
 */
export async function findTestQuestion(solution: Solution): Promise<Question | undefined> {
  const { program, mutations } = solution;
  const candidates = mutations
    .filter(({ isBlunt }) => !isBlunt)
    .map((mutation, index) => ({ mutation, lot: solution.draw(`test ${index}`) }))
    .sort((a, b) => a.lot - b.lot);
  for (const { mutation } of candidates.slice(0, maxTries)) {
    const record = await solution.grade(applyMutation(program, mutation), {
      bail: maxFailedTests + 1,
    });
    if (!record || record.boxesEnded) continue;
    const titles = record.tests.filter(({ status }) => status === 'failed').map(({ name }) => name);
    if (titles.length > 0 && titles.length <= maxFailedTests)
      return {
        kind: 'symptom',
        lines: [mutation.line],
        ...wordTestFailure(program, mutation, titles),
      };
  }
  return undefined;
}
