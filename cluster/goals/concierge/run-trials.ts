import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { t } from '../../../text/messages.ts';
import { readKubeconfig } from '../../join/read-kubeconfig.ts';
import { finishKeys } from './actions.ts';
import { type ControllerHost, createLocalHost } from './controller-process.ts';
import type { Play } from './faults.ts';
import { Judge, TrialFailure } from './judge.ts';
import type { Upstream } from './shop.ts';
import type { Trial } from './trial.ts';

/** A sweep can take minutes, so it reports its progress this often. */
const progressIntervalMs = 5000;

export interface JudgeOptions {
  /** A cluster that has the CRD, the permissions and the namespaces. It's closed afterwards. */
  readonly upstream: Upstream;
  readonly host: ControllerHost;
  readonly signal: AbortSignal;
  readonly onProgress?: (text: string) => void;
  /** The play that the first trial begins with. */
  readonly firstPlay?: Play | undefined;
}

export interface TrialOptions extends Omit<JudgeOptions, 'upstream' | 'host'> {
  /** The admin's kubeconfig for such a cluster. */
  readonly kubeconfig: string;
  /** The learner's project. */
  readonly dir: string;
}

export interface TrialResult {
  readonly id: string;
  readonly outcome: 'survived' | 'skipped';
  /** How often the controller changed an object, and how often it had to start again. */
  readonly changes: number;
  readonly restarts: number;
}

export interface TrialReport {
  readonly results: readonly TrialResult[];
  /** `text` is Markdown, one paragraph per line. */
  readonly failure?: {
    readonly id: string;
    readonly text: string;
    readonly play?: Play | undefined;
    /** How often the controller changed an object, in all the trials so far. */
    readonly changes: number;
  };
}

/** Judges a learner's project on their own computer. */
export async function runTrials(
  trials: readonly Trial[],
  { kubeconfig, dir, ...options }: TrialOptions,
): Promise<TrialReport> {
  using temp = mkdtempDisposableSync(join(tmpdir(), 'course-concierge-'));
  const host = createLocalHost(dir, temp.path);
  return await judgeTrials(trials, { ...options, upstream: readKubeconfig(kubeconfig), host });
}

/** Runs these trials in order, until one fails. The controller has ended when this resolves. */
export async function judgeTrials(
  trials: readonly Trial[],
  { upstream, host, signal, onProgress, firstPlay }: JudgeOptions,
): Promise<TrialReport> {
  const judge = new Judge(upstream, host, signal);
  const results: TrialResult[] = [];
  try {
    await judge.shop.clear();
    await judge.proxy.listen(host);
    judge.start();
    for (const trial of trials) {
      onProgress?.(formatProgress(trials, results));
      judge.onPlayed = createPlayCounter(onProgress);
      const first = trial === trials[0] ? firstPlay : undefined;
      const result = await runTrial(judge, trial, first).catch((error) => {
        if (error instanceof TrialFailure) return error;
        throw error;
      });
      if (result instanceof TrialFailure) {
        const text = explain(trial, result, judge);
        const { changes } = judge.counts;
        return { results, failure: { id: trial.id, text, play: judge.play, changes } };
      }
      results.push(result);
    }
    return { results };
  } finally {
    await judge.stop();
    judge.proxy.close();
    upstream.close();
  }
}

async function runTrial(judge: Judge, { id, run }: Trial, first?: Play): Promise<TrialResult> {
  const { changes, starts } = judge.counts;
  const outcome = (await run(judge, first)) === 'skipped' ? 'skipped' : 'survived';
  await finishKeys(judge);
  const { counts } = judge;
  return { id, outcome, changes: counts.changes - changes, restarts: counts.starts - starts };
}

function formatProgress(trials: readonly Trial[], results: readonly TrialResult[]): string {
  const last = results.at(-1);
  const title = t(trials[results.length]!.title);
  const values = { number: results.length + 1, total: trials.length, title };
  return [
    ...(last?.outcome === 'skipped' ? [describeSkip()] : []),
    t('Trial {number} of {total}: {title} …', values),
  ].join('\n');
}

function createPlayCounter(onProgress: TrialOptions['onProgress']): () => void {
  let count = 0;
  let reportedAt = Date.now();
  return () => {
    count++;
    if (Date.now() - reportedAt < progressIntervalMs) return;
    reportedAt = Date.now();
    onProgress?.(t('Cases passed in this trial so far: {count} …', { count }));
  };
}

export function describeSkip(): string {
  return t(
    'Trials about watches are skipped, because your controller polls. An informer would react sooner, and ask less of the apiserver.',
  );
}

/** The broken rule is a fact. The principle is a guess, and only fair once the fault has struck. */
function explain(trial: Trial, { message, kind }: TrialFailure, judge: Judge): string {
  const hint = trial.hints?.[kind] ?? trial.hint;
  const advice =
    hint && judge.hasInjected && kind !== 'process'
      ? [
          t('Hint: {hint} See `npx course read {lesson}`.', {
            hint: t(hint),
            lesson: trial.lesson!,
          }),
        ]
      : [];
  const headline =
    kind === 'process'
      ? message
      : t('In the trial “{title}”: {message}', { title: t(trial.title), message });
  return [headline, ...judge.timeline.format(), ...advice].join('\n');
}
