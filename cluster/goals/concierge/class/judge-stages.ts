import type { HoldCause, JudgeMessage, Verdict } from '../../../../grader/hosting.ts';
import { type JudgeOptions, judgeTrials, type TrialReport } from '../run-trials.ts';
import type { Upstream } from '../shop.ts';
import type { Trial } from '../trial.ts';
import { trials } from '../trials.ts';
import type { SandboxHost } from './sandbox-host.ts';

/** Ends the trials without a grade. */
export class Hold extends Error {
  constructor(override readonly cause: HoldCause) {
    super(cause.reason);
  }
}

interface StageOptions {
  readonly host: SandboxHost;
  readonly signal: AbortSignal;
  openCluster(): Promise<Upstream>;
  send(message: JudgeMessage): void;
}

type Failure = NonNullable<TrialReport['failure']>;

/** Runs each stage against a new cluster, until one fails. */
export async function judgeStages(options: StageOptions): Promise<Verdict> {
  const stages = Map.groupBy(trials, ({ stage }) => stage + 1);
  for (const [number, due] of stages) {
    const report = (text: string) =>
      options.send({ progress: `Stage ${number} of ${stages.size}. ${text.split('\n').at(-1)}` });
    const { failure } = await run(due, options, { onProgress: report });
    if (failure) {
      const hold = await findDoubt(failure, options, report);
      return { failure: failure.text, ...(hold && { hold }) };
    }
    options.send({ passedStages: number });
  }
  return {};
}

/** A failure only costs points if it happens twice, and can't be blamed on this computer. */
async function findDoubt(
  { id, text, play, changes }: Failure,
  options: StageOptions,
  report: (text: string) => void,
): Promise<HoldCause | undefined> {
  const trial = trials.find((each) => each.id === id)!;
  const { missingDependency } = options.host;
  if (missingDependency) return { reason: 'missing-package', detail: missingDependency };
  if (trial === trials[0] && changes === 0)
    return { reason: 'missing-package', detail: text.split('\n')[0]! };
  report(`Repeating the trial that failed: ${trial.title} …`);
  const { failure } = await run([trial], options, { firstPlay: play });
  return failure ? undefined : { reason: 'unrepeatable', detail: trial.title };
}

async function run(
  due: readonly Trial[],
  { host, signal, openCluster }: StageOptions,
  options: Pick<JudgeOptions, 'onProgress' | 'firstPlay'>,
): Promise<TrialReport> {
  return judgeTrials(due, { ...options, upstream: await openCluster(), host, signal });
}
