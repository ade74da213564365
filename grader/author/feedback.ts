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

type Section = readonly [name: string, failure: string];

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
  const changed = omitRepeatedCalls(feedback).filter(
    (section) => !recorded.includes(formatSection(section)),
  );
  return changed.length > 0
    ? changed.map(([name]) => createFinding(`"${name}"`, 'is out of date'))
    : [createFinding('', 'has extra entries, or lists the mutants in a different order')];
}

function formatFeedbackFile(feedback: Feedback): string {
  const header = `The first failure a learner sees for each mistake in ${secretFiles.mutants}.\n`;
  return [header, ...omitRepeatedCalls(feedback).map(formatSection)].join('\n');
}

/**
 * Mutants that fail the same test make nearly the same calls, so only the first of them keeps its
 * call log. A failure starts with the test's title and ends with that log.
 */
function omitRepeatedCalls(feedback: Feedback): Section[] {
  const sections = [...feedback];
  const titles = sections.map(([, failure]) => failure.split('\n')[0]!);
  return sections.map(([name, failure], index) =>
    titles.indexOf(titles[index]!) === index
      ? [name, failure]
      : [name, failure.split('\n  What the test did\n')[0]!],
  );
}

/**
 * Formats one mutant's section. Only its first line can start with `#`, since a failure starts with
 * a status symbol and indents its other lines.
 */
function formatSection([name, failure]: Section): string {
  return `# ${name}\n${failure}\n`;
}
