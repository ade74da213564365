import type { ResultRecord } from '../verdict/record.ts';
import { getAwaitedStep, listFailures } from '../verdict/rules/test-state.ts';
import { escapeMarkdown } from './escape-markdown.ts';
import { formatExerciseMarkdown } from './exercise-markdown.ts';
import { formatFailure } from './format-failure.ts';
import type { GradedExercise } from './graded-exercise.ts';
import { getVerdictLabel, getVerdictSymbol } from './verdict-label.ts';
import { wording } from './wording.ts';

/**
 * Formats a GitHub Actions step summary in Markdown: a table of exercises, then each exercise's
 * groups and failures.
 */
export function formatGithubSummary(graded: readonly GradedExercise[]): string {
  const rows = graded.map(
    ({ exercise, record }) =>
      `| ${escapeMarkdown(exercise.id)} | ${getVerdictSymbol(record)} ${getVerdictLabel(record)} | ${record.points} of ${record.maxPoints} |`,
  );
  const table = ['| Exercise | Verdict | Points |', '|---|---|---:|', ...rows].join('\n');
  return `${[table, ...graded.map((one) => formatExerciseMarkdown(one))].join('\n\n')}\n`;
}

/** GitHub shows only this many annotations per level and workflow step, and drops the rest. */
const maxAnnotationsPerLevel = 10;

/**
 * Formats workflow commands: an error at each failure's line, and a notice at each exercise's next
 * step. Exercises are interleaved, so each gets one annotation before any gets a second. Those over
 * GitHub's limit are only counted. `root` is the workspace's path in the repository, with a
 * trailing `/`.
 */
export function formatGithubAnnotations(graded: readonly GradedExercise[], root = ''): string {
  const errors = interleave(
    graded.map(({ record }) => [
      ...getProblemAnnotations(record),
      ...getFailureAnnotations(record),
    ]),
  );
  const notices = graded.flatMap(({ record }) => getStepAnnotations(record));
  const shown = [errors, notices].flatMap((annotations) =>
    annotations.slice(0, maxAnnotationsPerLevel),
  );
  const omitted = errors.length + notices.length - shown.length;
  return [
    ...shown.map((annotation) => formatCommand(annotation, root)),
    ...(omitted > 0 ? [`See this step's summary for ${omitted} more.\n`] : []),
  ].join('');
}

function formatCommand({ level, file, line, title, message }: Annotation, root: string): string {
  const properties = `file=${escapeProperty(root + file)},line=${line},title=${escapeProperty(title)}`;
  return `::${level} ${properties}::${escapeData(message)}\n`;
}

/** Returns the first item of each list, then the second of each, and so on. */
function interleave<T>(lists: readonly (readonly T[])[]): T[] {
  const longest = Math.max(0, ...lists.map(({ length }) => length));
  return Array.from({ length: longest }, (_, index) =>
    lists.flatMap((list) => list.slice(index, index + 1)),
  ).flat();
}

interface Annotation {
  readonly level: 'error' | 'notice';
  readonly file: string;
  readonly line: number;
  readonly title: string;
  readonly message: string;
}

function getProblemAnnotations({ problem, exercise, submission }: ResultRecord): Annotation[] {
  if (!problem) return [];
  const { file, line } = problem.at ?? { file: submission.file, line: 1 };
  return [{ level: 'error', file, line, title: exercise, message: wording.problem(problem) }];
}

function getFailureAnnotations(record: ResultRecord): Annotation[] {
  const { submission } = record;
  return listFailures(record.tests).map((test) => ({
    level: 'error',
    file: test.at?.file ?? submission.file,
    line: test.at?.line ?? 1,
    title: `${test.group}: ${test.name}`,
    message: formatFailure(test),
  }));
}

/** Returns a notice for the first unimplemented step, if any. */
function getStepAnnotations({ tests, submission, exercise }: ResultRecord): Annotation[] {
  const test = tests.find(getAwaitedStep);
  if (!test) return [];
  const { file, line } = test.at ?? { file: submission.file, line: 1 };
  const message = wording.notImplemented(getAwaitedStep(test)!);
  return [{ level: 'notice', file, line, title: exercise, message }];
}

/** Escapes a message the way the Actions runner decodes it, so that it fits on one line. */
function escapeData(text: string): string {
  return text.replace(/%/g, '%25').replace(/\r/g, '%0D').replace(/\n/g, '%0A');
}

function escapeProperty(text: string): string {
  return escapeData(text).replace(/:/g, '%3A').replace(/,/g, '%2C');
}
