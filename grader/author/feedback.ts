import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AuthorError, type Exercise, readTextFile, secretFiles } from '../../exercises/index.ts';
import { parseRules } from '../report/brief-rules.ts';
import { formatFailure } from '../report/format-failure.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { getExerciseSteps } from '../verdict/rules/steps.ts';
import { listFailures } from '../verdict/rules/test-state.ts';

/**
 * The first failure that a learner would see for each mutant, keyed by mutant name, in the order of
 * mutants.ts.
 */
export type Feedback = ReadonlyMap<string, string>;

/**
 * Formats the first screen of the leading failure, or returns null if no test failed. It leaves out
 * blank lines and the rules' text, so that rewording a brief rarely changes the recording. The
 * other tests don't reorder the rules here, because most of them are skipped.
 */
export function formatFirstFailure({ tests }: ResultRecord, exercise: Exercise): string | null {
  const [first] = listFailures(tests);
  if (!first) return null;
  const rules = parseRules(readTextFile(exercise, 'brief').text, getExerciseSteps(exercise)).map(
    (rule) => ({ ...rule, translation: '…' }),
  );
  return formatFailure(first, { fold: true, rules }).replaceAll('\n\n', '\n');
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
  const changed = [...formatSections(feedback)].filter(([, text]) => !recorded.includes(text));
  return changed.length > 0
    ? changed.map(([name]) => createFinding(`"${name}"`, 'is out of date'))
    : [createFinding('', 'has extra entries, or lists the mutants in a different order')];
}

function formatFeedbackFile(feedback: Feedback): string {
  const header = `The first failure a learner sees for each mistake in ${secretFiles.mutants}.\n`;
  return [header, ...formatSections(feedback).values()].join('\n');
}

/**
 * Formats each mutant's section, whose first line is the only one that can start with `#`. Mutants
 * that fail the same test get nearly the same screen, so only the first of them shows it in full.
 */
function formatSections(feedback: Feedback): Map<string, string> {
  const firstByTitle = new Map<string, string>();
  const sections = new Map<string, string>();
  for (const [name, failure] of feedback) {
    const title = failure.split('\n')[0]!;
    const first = firstByTitle.get(title);
    if (first === undefined) firstByTitle.set(title, name);
    const lines =
      first === undefined
        ? [`# ${name}`, failure]
        : [`# ${name} (compared with ${first})`, ...listNewLines(failure, feedback.get(first)!)];
    sections.set(name, `${lines.join('\n')}\n`);
  }
  return sections;
}

/** Lists the lines above a failure's call log that an earlier failure doesn't have. */
function listNewLines(failure: string, earlier: string): string[] {
  const earlierLines = earlier.split('\n');
  const [summary] = failure.split('\n  What the test did\n');
  return summary!.split('\n').filter((line) => !earlierLines.includes(line));
}
