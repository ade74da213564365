import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { t } from '../../../text/messages.ts';
import type { StageRules } from '../engine/goal.ts';
import { createStageObjects } from '../engine/goal-objects.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';
import type { Play } from './faults.ts';
import {
  createProject,
  finishProject,
  getFingerprint,
  getProjectDir,
  readOriginal,
} from './project.ts';
import { runTrials, type TrialResult } from './run-trials.ts';
import { keysPath } from './shop.ts';
import type { Trial } from './trial.ts';
import { trials } from './trials.ts';

interface ConciergeState {
  readonly lastFailed?: string | undefined;
  /** Where it failed, if that trial is a sweep. */
  readonly lastPlay?: Play | undefined;
  /** The trials that passed, and the state of the project when they did. */
  readonly results: readonly TrialResult[];
  readonly fingerprint?: string;
}

const lastStage = 2;

/** Only a last resort, because the judge has its own clock, which a busy computer slows down. */
export const trialMinutes = 120;

export function hasProject(workspace: string): boolean {
  return existsSync(getProjectDir(workspace));
}

export const prepare: StageRules['prepare'] = async (cluster) => {
  createProject(getProjectDir(cluster.connection.workspace!));
  for (const file of ['crd.yaml', 'rbac.yaml'])
    await createStageObjects(cluster, readOriginal(file));
  await cluster.waitFor(async () =>
    Boolean(await cluster.request({ method: 'GET', url: keysPath })),
  );
};

/** Never starts `run`, which is the learner's own program. Only a trial that they ask for does. */
export const check: StageRules['check'] = async ({ connection }) => {
  const path = join(getProjectDir(connection.workspace!), 'run');
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile())
    return t(
      'There is no file `concierge/run`. Write a script with that name that starts your controller.',
    );
  return stats.mode & 0o100
    ? undefined
    : t("`concierge/run` isn't executable. In your workspace, run `chmod +x concierge/run`.");
};

export const trial = createTrial(0);

export const laterStages: readonly StageRules[] = [1, lastStage].map((stage) => ({
  check,
  trial: createTrial(stage),
}));

function createTrial(stage: number): NonNullable<StageRules['trial']> {
  return async (cluster, onProgress) => {
    const { workspace, kubeconfig, signal } = cluster.connection;
    const dir = getProjectDir(workspace!);
    const state = await readGoalState<ConciergeState>(cluster, { results: [] });
    const fingerprint = getFingerprint(dir);
    const earlier = (fingerprint === state.fingerprint ? state.results : []).filter(({ id }) =>
      trials.some((each) => each.id === id && each.stage < stage),
    );
    const { results, failure } = await runTrials(orderTrials(stage, earlier, state.lastFailed), {
      kubeconfig: kubeconfig!,
      dir,
      signal: signal!,
      onProgress,
      firstPlay: state.lastPlay,
    });
    const all = [...earlier, ...results];
    const lastFailed = failure?.id;
    await saveGoalState<ConciergeState>(cluster, {
      lastFailed,
      lastPlay: failure?.play,
      results: all,
      fingerprint,
    });
    if (!failure && stage === lastStage) finishProject(dir, all);
    return failure?.text;
  };
}

/** The last failure comes first, and earlier stages last, so that only a success takes long. */
function orderTrials(stage: number, passed: readonly TrialResult[], lastFailed?: string): Trial[] {
  const due = trials.filter(
    (each) => each.stage <= stage && !passed.some(({ id }) => id === each.id),
  );
  const rank = (each: Trial): number => (each.id === lastFailed ? 0 : each.stage === stage ? 1 : 2);
  return due.toSorted((a, b) => rank(a) - rank(b));
}
