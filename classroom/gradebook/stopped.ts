import type { ResultRecord } from '../../grader/index.ts';
import type { ClassData } from '../store/class-data.ts';
import type { Gradebook, GradebookRow } from './gradebook.ts';

/** A file that has no points for one cause. Its zero says little of what the learner can do. */
export interface StoppedWork {
  readonly learner: GradebookRow['learner'];
  readonly exercise: string;
  /** A sentence, with the line where there is one. */
  readonly cause: string;
  /** The learner is excused, or has points by hand for the whole. */
  readonly isSettled: boolean;
}

/** The files whose tests could not begin. */
export async function listStopped(book: ClassData, { rows }: Gradebook): Promise<StoppedWork[]> {
  const causes = new Map<string, string | null>();
  const stopped: StoppedWork[] = [];
  for (const { learner, cells, excused } of rows)
    for (const { exercise, job, status, earned, override, held } of cells) {
      if (job === null || earned > 0 || held) continue;
      if (status !== 'failed' && status !== 'timed-out') continue;
      if (!causes.has(job)) {
        const record = await book.getRecord(job);
        causes.set(job, record && tellCause(record));
      }
      const cause = causes.get(job);
      if (cause)
        stopped.push({ learner, exercise, cause, isSettled: excused || override !== null });
    }
  return stopped;
}

const problems: Readonly<Record<string, string>> = {
  syntax: 'The file has a syntax error',
  load: 'The file fails to load',
  'timed-out': 'The file times out while loading',
};

function tellCause({ problem, tests }: ResultRecord): string | null {
  if (problem) {
    const { kind, message, at } = problem;
    const place = at ? ` (${at.file}, line ${at.line})` : '';
    const said = firstLine(message).replace(/^.*?:\d+:\d+: /, (where) =>
      kind === 'syntax' && at ? '' : where,
    );
    return `${problems[kind] ?? "The file can't be run"}${place}: ${said.replace(/^your /, 'the ')}`;
  }
  if (tests.some(({ status }) => status === 'passed')) return null;
  const lacking = tests.find(({ message }) => message.startsWith('Your file exports no '));
  if (lacking) return firstLine(lacking.message).replace('Your', 'The');
  const slow = tests.find(({ status }) => status === 'timed-out');
  if (!slow) return null;
  return `The code times out${slow.at ? ` (${slow.at.file}, line ${slow.at.line})` : ''}, and no test passes.`;
}

const longest = 200;

function firstLine(message: string): string {
  return message.split('\n')[0]!.slice(0, longest).replace(/\.?$/, '.');
}
