import { formatCd } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import type { LearnerContext } from '../../../presenter/index.ts';
import { t } from '../../../text/messages.ts';
import { printColored } from '../../terminal.ts';
import type { GoalPort } from '../../tui/ports.ts';
import { describeGoalObstacle } from '../cluster/installed-programs.ts';
import type { GoalManager } from './goal-manager.ts';
import { courseCommand, runInTerminal } from './run-course.ts';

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
  const shell = () => courseCommand('cluster', 'shell', '--workspace', context.path);
  return {
    setUp: async (goal) => (await getManager()).setUp(goal).catch(rethrowWithFix),
    leave: async (goal) => (await getManager()).leave(goal).catch(rethrowWithFix),
    async open(goal) {
      const checker = await (await getManager()).open(goal).catch(rethrowWithFix);
      return checker && { ...checker, check: () => checker.check().catch(rethrowWithFix) };
    },
    close: async () => (await loaded?.catch(() => undefined))?.close() ?? [],
    shellCommand: () => `${formatCd(context.path)} && npx course cluster shell`,
    async runShell(goal) {
      const { formatNamespaceNote, renderMarkdown } = await import('../cluster/goal/wording.ts');
      const returnHint = t('Run `exit` to return to the goal screen.');
      printColored(
        `\n${renderMarkdown(`# ${goal.title}\n\n${goal.task}${formatNamespaceNote(goal)}\n\n${returnHint}`)}\n`,
      );
      if ((await runInTerminal(shell())) !== 0)
        throw new Error(t("Couldn't open the shell. Run “npx course cluster shell” to see why."));
    },
    describeObstacle: describeGoalObstacle,
    hasPanes: Boolean(env.TMUX && env.TMUX_PANE),
    async openPane() {
      const { openTmuxPane } = await import('./tmux-pane.ts');
      await openTmuxPane(env.TMUX_PANE!, process.stdout, shell());
    },
  };
}

/** Appends a UsageError's fix to its message, because the UI shows only the message. */
function rethrowWithFix(error: Error): never {
  if (!(error instanceof UsageError)) throw error;
  throw new Error(`${error.message}\n${error.fix}`, { cause: error });
}
