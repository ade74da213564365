import type { ResultRecord, TestResult } from '../verdict/record.ts';
import { isFailure, stepWaitedFor } from '../verdict/rules/judge-tests.ts';
import { formatExerciseMarkdown } from './exercise-markdown.ts';
import { formatFailure } from './format-failure.ts';
import type { Graded } from './graded.ts';
import { markdownText } from './markdown-text.ts';
import { signOf, verdictWords } from './verdict-words.ts';
import { words } from './wording.ts';

/** Markdown for a workflow's step summary: a table of exercises, then each exercise's groups and first failure. */
export function githubSummary(graded: readonly Graded[]): string {
  const rows = graded.map(
    ({ exercise, record }) =>
      `| ${markdownText(exercise.id)} | ${signOf(record)} ${verdictWords(record)} | ${record.points} of ${record.maxPoints} |`,
  );
  const table = ['| Exercise | Verdict | Points |', '|---|---|---:|', ...rows].join('\n');
  return `${[table, ...graded.map(formatExerciseMarkdown)].join('\n\n')}\n`;
}

/** GitHub shows that many annotations of a level for each step of a workflow, and drops the others. */
const mostShown = 10;

/**
 * Workflow commands: an error beside each failure's line, a notice beside the next step of each exercise. Each exercise comes to
 * word before the second failure of another; what GitHub would not show is counted. `root` is the workspace's path within
 * the repository, with `/` at its end.
 */
export function githubAnnotations(graded: readonly Graded[], root = ''): string {
  const errors = takeTurns(
    graded.map(({ record }) => [...problemsOf(record), ...failuresOf(record)]),
  );
  const notices = takeTurns(graded.map(({ record }) => stepsOf(record).slice(0, 1)));
  const shown = [errors, notices].flatMap((each) => each.slice(0, mostShown));
  const left = errors.length + notices.length - shown.length;
  return [
    ...shown.map((annotation) => command(annotation, root)),
    ...(left > 0 ? [`See this step's summary for ${left} more.\n`] : []),
  ].join('');
}

function command({ level, file, line, title, message }: Annotation, root: string): string {
  const place = `file=${property(root + file)},line=${line},title=${property(title)}`;
  return `::${level} ${place}::${data(message)}\n`;
}

/** The first of each, then the second of each, and so on. */
function takeTurns<T>(lists: readonly (readonly T[])[]): T[] {
  const longest = Math.max(0, ...lists.map(({ length }) => length));
  return Array.from({ length: longest }, (_, turn) =>
    lists.flatMap((list) => list.slice(turn, turn + 1)),
  ).flat();
}

interface Annotation {
  readonly level: 'error' | 'notice';
  readonly file: string;
  readonly line: number;
  readonly title: string;
  readonly message: string;
}

function problemsOf({ problem, exercise, submission }: ResultRecord): Annotation[] {
  if (!problem) return [];
  const { file, line } = problem.at ?? { file: submission.file, line: 1 };
  return [{ level: 'error', file, line, title: exercise, message: words.problem(problem) }];
}

function failuresOf(record: ResultRecord): Annotation[] {
  const { submission } = record;
  return record.tests.filter(isFailure).map((test) => ({
    level: 'error',
    file: test.at?.file ?? submission.file,
    line: test.at?.line ?? 1,
    title: `${test.group}: ${test.name}`,
    message: formatFailure(test),
  }));
}

/** A step is told once, however many tests wait for it. */
function stepsOf({ tests, submission, exercise }: ResultRecord): Annotation[] {
  const steps = new Map<string, TestResult>();
  for (const test of tests) {
    const step = stepWaitedFor(test);
    if (step !== null && !steps.has(step)) steps.set(step, test);
  }
  return [...steps].map(([step, { at }]) => ({
    level: 'notice',
    file: at?.file ?? submission.file,
    line: at?.line ?? 1,
    title: exercise,
    message: words.notWritten(step),
  }));
}

/** As the runner decodes it: a message is one line. */
function data(text: string): string {
  return text.replace(/%/g, '%25').replace(/\r/g, '%0D').replace(/\n/g, '%0A');
}

function property(text: string): string {
  return data(text).replace(/:/g, '%3A').replace(/,/g, '%2C');
}
