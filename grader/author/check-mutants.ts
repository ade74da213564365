import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  AuthorError,
  type Exercise,
  hasErrors,
  secretFiles,
  warnIfCustom,
} from '../../exercises/index.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { checkFeedback, recordFeedback } from './feedback.ts';
import { failsForEverySeed } from './find-survivors.ts';
import type { Mutant } from './mutant.ts';
import { readMutants } from './read-mutants.ts';
import type { VariantGrader } from './variant-grader.ts';

const minMutants = 8;

/**
 * Grades every mutant in mutants.ts as a learner's file. Each must fail the tests that it lists, and
 * its points and first failure must match the recorded feedback. With `record`, writes the feedback
 * file instead of comparing against it.
 */
export async function checkMutants(
  exercise: Exercise,
  grader: VariantGrader,
  record: boolean,
): Promise<AuthorError[]> {
  const path = join(exercise.answerKey, secretFiles.mutants);
  const reference = readFileSync(join(exercise.answerKey, secretFiles.reference), 'utf8');
  const mutants = await readMutants(path);
  const findings = checkMutantCount(path, mutants);
  const results = new Map<string, ResultRecord>();
  for (const mutant of mutants) {
    const createFinding = (problem: string, fix: string) =>
      new AuthorError(path, `"${mutant.name}"`, problem, fix);
    const occurrences = reference.split(mutant.find).length - 1;
    if (occurrences !== 1) {
      const problem = `searches for text that occurs ${occurrences} times in the reference solution`;
      findings.push(createFinding(problem, 'make it occur exactly once'));
      continue;
    }
    const result = await grader.grade(reference.replace(mutant.find, () => mutant.replace));
    findings.push(...checkMutantVerdict(mutant, result, createFinding));
    if (result.status !== 'passed' && !failsForEverySeed(result))
      findings.push(
        ...warnIfCustom(exercise, [
          createFinding('fails only tests with random input', 'add a test with a fixed input'),
        ]),
      );
    results.set(mutant.name, result);
  }
  if (record) recordFeedback(exercise, results);
  else if (!hasErrors(findings)) findings.push(...checkFeedback(exercise, results));
  return findings;
}

function checkMutantCount(path: string, mutants: readonly Mutant[]): AuthorError[] {
  const { length } = mutants.filter(({ equivalent }) => !equivalent);
  if (length >= minMutants) return [];
  const fix = `write at least ${minMutants}`;
  return [new AuthorError(path, '', `has only ${length} mutants`, fix)];
}

function checkMutantVerdict(
  mutant: Mutant,
  result: ResultRecord,
  createFinding: (problem: string, fix: string) => AuthorError,
): AuthorError[] {
  if (mutant.equivalent)
    return result.status === 'passed'
      ? []
      : [
          createFinding(
            'is marked as equivalent, but a test fails',
            'remove its "equivalent" field',
          ),
        ];
  if (result.status === 'passed')
    return [
      createFinding(
        'survives: every test passes',
        'add a test that distinguishes it from the reference solution',
      ),
    ];
  if (result.problem)
    return [
      createFinding(
        `runs no tests: ${result.problem.message}`,
        'change it so that the file still loads',
      ),
    ];
  const failed = new Set(
    result.tests.filter(({ status }) => status !== 'passed').map(({ id }) => id),
  );
  return mutant.fails
    .filter((id) => !failed.has(id))
    .map((id) =>
      createFinding(
        `should fail "${id}", but that test passes or doesn't exist`,
        'name a test that fails',
      ),
    );
}
