import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  AuthorError,
  type Exercise,
  readTextFile,
  StaleError,
  secretFiles,
  warnIfCustom,
} from '../../exercises/index.ts';
import { sum } from '../../platform/index.ts';
import { parseRules } from '../report/brief-rules.ts';
import { formatFailure } from '../report/format-failure.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { scoreGroups } from '../verdict/rules/scoring.ts';
import { getExerciseSteps } from '../verdict/rules/steps.ts';
import { listFailures } from '../verdict/rules/test-state.ts';

/** The result of grading each mutant, keyed by its name, in the order of mutants.ts. */
export type MutantResults = ReadonlyMap<string, ResultRecord>;

const pointsHeader = `The points for each mistake in ${secretFiles.mutants}, with each test group's in parentheses.\n`;
const failuresHeader = `The first failure a learner sees for each mistake in ${secretFiles.mutants}.\n`;

/** Writes the golden file that `checkFeedback` compares against. */
export function recordFeedback(exercise: Exercise, results: MutantResults): void {
  writeFileSync(join(exercise.answerKey, secretFiles.feedback), formatFile(exercise, results));
}

/** Checks that the mutants' points and first failures exactly match the recorded file. */
export function checkFeedback(exercise: Exercise, results: MutantResults): AuthorError[] {
  const path = join(exercise.answerKey, secretFiles.feedback);
  const fix = `record it with "npx course author check ${exercise.id} --record" and review the diff`;
  const createFinding = (field: string, problem: string) =>
    new AuthorError(path, field, problem, fix);
  // Releases change the failures' wording and the file's format. Only points must stay the same.
  const reportText = (field: string, problem: string) =>
    warnIfCustom(exercise, [createFinding(field, problem)]);
  if (!existsSync(path)) return reportText('', 'is missing');
  const recorded = readFileSync(path, 'utf8');
  const current = formatFile(exercise, results);
  if (recorded === current) return [];
  const hasPoints = !recorded.startsWith(failuresHeader);
  // An answer key that was recorded before the points were must keep passing.
  if (!hasPoints && (current.endsWith(recorded) || [...results.values()].some(needsFullGrading)))
    return [new StaleError(path, '', "doesn't list the mutants' points", fix)];
  const sections = formatSections(exercise, results);
  const findings = [...results].flatMap(([name, result]) => {
    const points = formatPoints(exercise, result);
    const before = new RegExp(`^${name}: (.*)`, 'm').exec(recorded)?.[1];
    if (before !== undefined && before !== points)
      return createFinding(`"${name}"`, `now earns ${points}, but the file has ${before}`);
    const isCurrent = (before || !hasPoints) && recorded.includes(sections.get(name) ?? '');
    return isCurrent ? [] : reportText(`"${name}"`, 'is out of date');
  });
  return findings.length > 0
    ? findings
    : reportText('', 'has extra entries, or lists the mutants in a different order');
}

/**
 * Returns whether later tests can change a result's first failure, by revealing its root cause or by
 * preventing its diagnosis. Files without points come from gradings that skipped those tests.
 */
function needsFullGrading({ status, boxesEnded, tests }: ResultRecord): boolean {
  return status === 'timed-out' || boxesEnded > 0 || tests.some(({ isRootCause }) => isRootCause);
}

function formatFile(exercise: Exercise, results: MutantResults): string {
  const rows = [...results].map(([name, result]) => `${name}: ${formatPoints(exercise, result)}\n`);
  const sections = formatSections(exercise, results).values();
  return [pointsHeader, rows.join(''), failuresHeader, ...sections].join('\n');
}

/** Formats `70 (40 + 15 + 15), or 55 by steps`. The last number is for a class that scores steps. */
function formatPoints(exercise: Exercise, result: ResultRecord): string {
  const [byTests, bySteps] = (['tests', 'steps'] as const).map((mode) =>
    scoreGroups(mode, exercise, result).map(({ earned }) => earned),
  );
  return `${result.points} (${byTests!.join(' + ')}), or ${sum(bySteps!)} by steps`;
}

/**
 * Formats the first screen of each mutant's leading failure, as a section whose first line is the
 * only one that can start with `#`. Mutants that fail the same test get nearly the same screen, so
 * only the first of them shows it in full.
 *
 * Blank lines and the rules' text are left out, and the other tests don't reorder the rules, so
 * that rewording a brief or adding a test rarely changes the recording.
 */
function formatSections(exercise: Exercise, results: MutantResults): Map<string, string> {
  const rules = parseRules(readTextFile(exercise, 'brief').text, getExerciseSteps(exercise)).map(
    (rule) => ({ ...rule, translation: '…' }),
  );
  const firstByTitle = new Map<string, { name: string; failure: string }>();
  const sections = new Map<string, string>();
  for (const [name, { tests }] of results) {
    const [test] = listFailures(tests);
    if (!test) continue;
    const failure = formatFailure(test, { fold: true, rules }).replaceAll('\n\n', '\n');
    const title = failure.split('\n')[0]!;
    const first = firstByTitle.get(title);
    if (!first) firstByTitle.set(title, { name, failure });
    const lines = first
      ? [`# ${name} (compared with ${first.name})`, ...listNewLines(failure, first.failure)]
      : [`# ${name}`, failure];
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
