import { listFailures, type ResultRecord } from '../../../grader/index.ts';
import type { ClassData } from '../../store/class-data.ts';
import type { Gradebook, GradebookRow } from './gradebook.ts';

/**
 * A file that scored zero for a single cause, such as a syntax error. That zero says little about
 * the student's ability.
 */
export interface RunFailure {
  readonly learner: GradebookRow['learner'];
  readonly exercise: string;
  /** One sentence, with the line number if there is one. */
  readonly cause: string;
  /** True if the student is excused or has manual points for the whole exercise. */
  readonly isResolved: boolean;
}

/** Lists the files whose tests couldn't run. */
export async function listRunFailures(data: ClassData, { rows }: Gradebook): Promise<RunFailure[]> {
  const causes = new Map<string, string | null>();
  const failures: RunFailure[] = [];
  for (const { learner, cells, excused } of rows) {
    for (const { exercise, job, status, earned, override, held } of cells) {
      if (job === null || earned > 0 || held) continue;
      if (status !== 'failed' && status !== 'timed-out') continue;
      if (!causes.has(job)) {
        const record = await data.getRecord(job);
        causes.set(job, record && describeCause(record));
      }
      const cause = causes.get(job);
      if (cause)
        failures.push({ learner, exercise, cause, isResolved: excused || override !== null });
    }
  }
  return failures;
}

/**
 * Says where a result loses points, with the line if there is one, or returns an empty string. It
 * prefers a test that passed in `previous`, and then one that points to code the student wrote.
 */
export function describeFailure(record: ResultRecord, previous?: ResultRecord | null): string {
  if (record.problem) return describeCause(record)!;
  const failed = listFailures(record.tests);
  const broken = failed.filter(({ id }) =>
    previous?.tests.some((each) => each.id === id && each.status === 'passed'),
  );
  const tests = broken.length > 0 ? broken : failed;
  const test =
    tests.find(({ at }) => at) ??
    tests[0] ??
    record.tests.find(({ status }) => status !== 'passed');
  if (!test) return '';
  const { name, status, at, message } = test;
  const location = at ? ` (${at.file}, line ${at.line})` : '';
  return `The test "${name}" ${status === 'timed-out' ? 'times out' : 'fails'}${location}: ${firstLine(message)}`;
}

const problemLabels: Readonly<Record<string, string>> = {
  syntax: 'The file has a syntax error',
  load: 'The file fails to load',
  'timed-out': 'The file times out while loading',
};

function describeCause({ problem, tests }: ResultRecord): string | null {
  if (problem) {
    const { kind, message, at } = problem;
    const location = at ? ` (${at.file}, line ${at.line})` : '';
    const summary = firstLine(message).replace(/^.*?:\d+:\d+: /, (where) =>
      kind === 'syntax' && at ? '' : where,
    );
    return `${problemLabels[kind] ?? "The file can't be run"}${location}: ${summary.replace(/^your /, 'the ')}`;
  }
  if (tests.some(({ status }) => status === 'passed')) return null;
  const missingExport = tests.find(({ message }) => message.startsWith('Your file exports no '));
  if (missingExport) return firstLine(missingExport.message).replace('Your', 'The');
  const timedOut = tests.find(({ status }) => status === 'timed-out');
  if (!timedOut) return null;
  return `The code times out${timedOut.at ? ` (${timedOut.at.file}, line ${timedOut.at.line})` : ''}, and no test passes.`;
}

const maxMessageLength = 200;

function firstLine(message: string): string {
  return message.split('\n')[0]!.slice(0, maxMessageLength).replace(/\.?$/, '.');
}
