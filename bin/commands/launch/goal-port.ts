import { UsageError } from '../../../platform/index.ts';
import type { LearnerContext } from '../../../presenter/index.ts';
import type { GoalPort } from '../../tui/ports.ts';
import { describeObstacle } from '../cluster/goal/prerequisites.ts';
import type { GoalManager } from './goal-manager.ts';

/** A goal port that cleans up when the UI exits. */
export interface ClosableGoalPort extends GoalPort {
  /**
   * Aborts any setup in progress. Returns lines that say which goal is still set up and how to
   * remove it.
   */
  close(): Promise<string[]>;
}

/** Provides goals to the terminal UI. The goal engine is loaded when the first goal opens. */
export function createGoalPort(
  context: Pick<LearnerContext, 'path'>,
  startCluster: () => Promise<void>,
  env: NodeJS.ProcessEnv,
): ClosableGoalPort {
  let loaded: Promise<GoalManager> | undefined;
  const getManager = () => {
    loaded ??= import('./goal-manager.ts').then(
      (module) => new module.GoalManager(context.path, startCluster),
    );
    return loaded;
  };
  return {
    setUp: async (goal, onProgress) =>
      (await getManager()).setUp(goal, onProgress).catch(rethrowWithFix),
    findStage: async (goal) => (await getManager()).findStage(goal),
    release: async (goal) => (await getManager()).release(goal).catch(rethrowWithFix),
    resume: async (goal, onProgress) =>
      (await getManager()).resume(goal, onProgress).catch(rethrowWithFix),
    restartStage: async (goal, references) =>
      (await getManager()).restartStage(goal, references).catch(rethrowWithFix),
    describeLosses: async (goal) => (await getManager()).describeLosses(goal),
    findDebrief: async (goal) => (await getManager()).findDebrief(goal),
    leave: async (goal) => (await getManager()).leave(goal).catch(rethrowWithFix),
    async open(goal) {
      const checker = await (await getManager()).open(goal).catch(rethrowWithFix);
      return checker && { ...checker, check: () => checker.check().catch(rethrowWithFix) };
    },
    close: async () => (await loaded?.catch(() => undefined))?.close() ?? [],
    runShell: async (goal, briefing) =>
      (await getManager()).runShell(goal, briefing).catch(rethrowWithFix),
    describeObstacle,
    hasPanes: Boolean(env.TMUX && env.TMUX_PANE),
  };
}

/** Appends a UsageError's fix to its message, because the UI shows only the message. */
function rethrowWithFix(error: Error): never {
  if (!(error instanceof UsageError)) throw error;
  throw new Error(`${error.message}\n${error.fix}`, { cause: error });
}
