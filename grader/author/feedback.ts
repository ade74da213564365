import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AuthorError, type Exercise, secretFiles } from '../../exercises/index.ts';
import { failureText } from '../report/failure-text.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { isFailure } from '../verdict/rules/judge-tests.ts';

/** What a learner sees first of each mutant, by its name, in the order of mutants.ts. */
export type Feedback = ReadonlyMap<string, string>;

/** The first failure as a learner sees it; null when nothing has failed. */
export function firstFailure({ tests }: ResultRecord): string | null {
  const first = tests.find(isFailure);
  return first ? failureText(first) : null;
}

/** Writes the file that `feedbackFindings` compares. */
export function recordFeedback({ answerKey }: Exercise, feedback: Feedback): void {
  writeFileSync(join(answerKey, secretFiles.feedback), textOf(feedback));
}

/** Compares what learners see with what was recorded, to the letter. */
export function feedbackFindings({ id, answerKey }: Exercise, feedback: Feedback): AuthorError[] {
  const path = join(answerKey, secretFiles.feedback);
  const fix = `record it with "npx course author check ${id} --record" and review the diff`;
  const at = (field: string, problem: string) => new AuthorError(path, field, problem, fix);
  if (!existsSync(path)) return [at('', 'is missing')];
  const recorded = readFileSync(path, 'utf8');
  if (recorded === textOf(feedback)) return [];
  const changed = [...feedback].filter((section) => !recorded.includes(sectionOf(section)));
  return changed.length > 0
    ? changed.map(([name]) => at(`"${name}"`, 'is out of date'))
    : [at('', 'has extra entries, or lists the mutants in a different order')];
}

function textOf(feedback: Feedback): string {
  const head = `The first failure a learner sees for each mistake in ${secretFiles.mutants}.\n`;
  return [head, ...[...feedback].map(sectionOf)].join('\n');
}

/** Only a section's first line begins with `#`: a failure begins with its mark, and its other lines are indented. */
function sectionOf([name, failure]: readonly [name: string, failure: string]): string {
  return `# ${name}\n\n${failure}\n`;
}
