import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AuthorError, type Exercise, secretFiles } from '../../exercises/index.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { feedbackFindings, firstFailure, recordFeedback } from './feedback.ts';
import { needsRandomInput } from './find-survivors.ts';
import type { Mutant } from './mutant.ts';
import { readMutants } from './read-mutants.ts';
import type { VariantBench } from './variant-bench.ts';

const fewestMutants = 8;

/**
 * Grades every named mutant: it must fail as it says, and its first failure must read as it was recorded. What comes after that is
 * not run: nearly all of a check's time would go there. `record` writes what learners see instead of comparing it.
 */
export async function mutantFindings(
  exercise: Exercise,
  bench: VariantBench,
  record: boolean,
): Promise<AuthorError[]> {
  const path = join(exercise.answerKey, secretFiles.mutants);
  const reference = readFileSync(join(exercise.answerKey, secretFiles.reference), 'utf8');
  const mutants = await readMutants(path);
  const findings = countFindings(path, mutants);
  const feedback = new Map<string, string>();
  for (const mutant of mutants) {
    const at = (problem: string, fix: string) =>
      new AuthorError(path, `"${mutant.name}"`, problem, fix);
    const places = reference.split(mutant.find).length - 1;
    if (places !== 1) {
      const problem = `searches for text that occurs ${places} times in the reference solution`;
      findings.push(at(problem, 'make it occur exactly once'));
      continue;
    }
    const text = reference.replace(mutant.find, () => mutant.replace);
    const result = await (mutant.equivalent
      ? bench.grade(text)
      : bench.gradeUntilFailed(text, mutant.fails));
    findings.push(...verdictFindings(mutant, result, at));
    if (result.status !== 'passed' && (await needsRandomInput(bench, text, result)))
      findings.push(at('fails only tests with random input', 'add a test with a fixed input'));
    const seen = firstFailure(result);
    if (seen !== null) feedback.set(mutant.name, seen);
  }
  if (record) recordFeedback(exercise, feedback);
  else if (findings.length === 0) findings.push(...feedbackFindings(exercise, feedback));
  return findings;
}

function countFindings(path: string, mutants: readonly Mutant[]): AuthorError[] {
  const { length } = mutants.filter(({ equivalent }) => !equivalent);
  if (length >= fewestMutants) return [];
  const fix = `write at least ${fewestMutants}`;
  return [new AuthorError(path, '', `has only ${length} mutants`, fix)];
}

function verdictFindings(
  mutant: Mutant,
  result: ResultRecord,
  at: (problem: string, fix: string) => AuthorError,
): AuthorError[] {
  if (mutant.equivalent)
    return result.status === 'passed'
      ? []
      : [at('is marked as equivalent, but a test fails', 'remove its "equivalent" field')];
  if (result.status === 'passed')
    return [
      at(
        'survives: every test passes',
        'add a test that distinguishes it from the reference solution',
      ),
    ];
  if (result.problem)
    return [
      at(`runs no tests: ${result.problem.message}`, 'change it so that the file still loads'),
    ];
  const failed = new Set(
    result.tests.filter(({ status }) => status !== 'passed').map(({ id }) => id),
  );
  return mutant.fails
    .filter((id) => !failed.has(id))
    .map((id) =>
      at(`should fail "${id}", but that test passes or doesn't exist`, 'name a test that fails'),
    );
}
