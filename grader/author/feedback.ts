import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AuthorError, type Exercise, secretFiles } from '../../exercises/index.ts';
import { formatFailure } from '../report/format-failure.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { isFailure } from '../verdict/rules/test-state.ts';

/**
 * The first failure that a learner would see for each mutant, keyed by mutant name, in the order of
 * mutants.ts.
 */
export type Feedback = ReadonlyMap<string, string>;

/** Formats the first failure as a learner would see it. Returns null if no test failed. */
export function formatFirstFailure({ tests }: ResultRecord, _exercise?: Exercise): string | null {
  const first = tests.find(isFailure);
  return first ? formatFailure(first, { fold: true }) : null;
}

/** Writes the golden file that `checkFeedback` compares against. */
export function recordFeedback({ answerKey }: Exercise, feedback: Feedback): void {
  writeFileSync(join(answerKey, secretFiles.feedback), formatFeedbackFile(feedback));
}

/** Checks that the feedback exactly matches the recorded file. */
export function checkFeedback({ id, answerKey }: Exercise, feedback: Feedback): AuthorError[] {
  const path = join(answerKey, secretFiles.feedback);
  const fix = `record it with "npx course author check ${id} --record" and review the diff`;
  const createFinding = (field: string, problem: string) =>
    new AuthorError(path, field, problem, fix);
  if (!existsSync(path)) return [createFinding('', 'is missing')];
  const recorded = readFileSync(path, 'utf8');
  if (recorded === formatFeedbackFile(feedback)) return [];
  const changed = [...feedback].filter((section) => !recorded.includes(formatSection(section)));
  return changed.length > 0
    ? changed.map(([name]) => createFinding(`"${name}"`, 'is out of date'))
    : [createFinding('', 'has extra entries, or lists the mutants in a different order')];
}

function formatFeedbackFile(feedback: Feedback): string {
  const header = `The first failure a learner sees for each mistake in ${secretFiles.mutants}.\n`;
  return [header, ...[...feedback].map(formatSection)].join('\n');
}

/**
 * Formats one mutant's section. Only its first line can start with `#`, since a failure starts with
 * a status symbol and indents its other lines.
 */
function formatSection([name, failure]: readonly [name: string, failure: string]): string {
  return `# ${name}\n\n${failure}\n`;
}
