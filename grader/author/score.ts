import { existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import * as v from 'valibot';
import {
  AuthorError,
  type Exercise,
  parseContentJson,
  StaleError,
  secretFiles,
} from '../../exercises/index.ts';
import { hashText } from '../bundle/hash.ts';
import { courseRoot } from '../course-root.ts';
import { loadSuiteCode } from '../engine/suite/suite-code.ts';
import { hashCode } from './hash-code.ts';
import { scoreThresholds } from './score-thresholds.ts';

const scoreSchema = v.strictObject({
  /** killed / (all - equivalent), in percent, rounded down to one decimal place. */
  score: v.number(),
  killed: v.number(),
  all: v.number(),
  /** Mutants known not to change behavior. The reasons are in mutants.ts. */
  equivalent: v.number(),
  /** The mutants that no test caught, each as `line: change`. */
  survivors: v.array(v.string()),
  /** Hash of the suite's own source files. */
  suite: v.string(),
  /** Hash of the reference solution that was mutated. */
  reference: v.string(),
});

/** The result of mutation testing, stored as score.json in the answer key. */
export type Score = v.InferOutput<typeof scoreSchema>;

/**
 * Hashes the suite and the reference solution, so that a stale score can be detected. Shared helpers
 * don't count: they rarely move a score, and mutants.ts still catches one that weakens a suite.
 */
export async function hashScoreInputs({
  id,
  answerKey,
}: Exercise): Promise<Pick<Score, 'suite' | 'reference'>> {
  const { inputs, seed } = await loadSuiteCode(id, answerKey);
  const ownFiles = Object.keys(inputs)
    .map((path) => resolve(courseRoot, path))
    .filter((path) => path.startsWith(realpathSync(answerKey) + sep));
  return {
    suite: hashText(JSON.stringify([seed, ownFiles.map(hashWithoutImports).sort()])),
    reference: hashWithoutImports(join(answerKey, secretFiles.reference)),
  };
}

function hashWithoutImports(path: string): string {
  const importPattern = /^(?:import|export)\s[\w\s{},*$]*\sfrom '[^']*';/gm;
  return hashCode(readFileSync(path, 'utf8').replace(importPattern, ''));
}

export function writeScore({ answerKey }: Exercise, score: Score): void {
  writeFileSync(join(answerKey, secretFiles.score), `${JSON.stringify(score, null, 2)}\n`);
}

/** Reports a recorded score that is missing, stale or below the threshold. */
export async function checkScore(exercise: Exercise): Promise<AuthorError[]> {
  const path = join(exercise.answerKey, secretFiles.score);
  const rerunHint = `run "npx course author mutate ${exercise.id}"`;
  if (!existsSync(path)) return [new AuthorError(path, '', 'is missing', rerunHint)];
  const score = parseContentJson(scoreSchema, readFileSync(path, 'utf8'), path);
  const currentHashes = await hashScoreInputs(exercise);
  const findings: AuthorError[] = [];
  for (const field of ['suite', 'reference'] as const) {
    if (score[field] !== currentHashes[field])
      findings.push(
        new StaleError(path, field, `has changed since the score was recorded`, rerunHint),
      );
  }
  if (score.score < scoreThresholds.minScore)
    findings.push(
      new AuthorError(
        path,
        'score',
        `is ${score.score}%, below ${scoreThresholds.minScore}%`,
        'add tests that kill the survivors listed in the file',
      ),
    );
  if (score.equivalent > (score.all * scoreThresholds.maxEquivalent) / 100)
    findings.push(
      new AuthorError(
        path,
        'equivalent',
        `is ${score.equivalent} of ${score.all}, more than ${scoreThresholds.maxEquivalent}%`,
        'rewrite the reference solution so that it has fewer equivalent mutants',
      ),
    );
  return findings;
}
