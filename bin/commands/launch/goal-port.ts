import { formatCd } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { printColored } from '../../terminal.ts';
import type { GoalPort } from '../../tui/ports.ts';
import type { GoalGame } from './goal-game.ts';
import type { LearnerDesk } from './learner-desk.ts';
import { courseCommand, runInTerminal } from './run-course.ts';

/** A goal port that tidies up when the screens are left. */
export interface ClosingGoalPort extends GoalPort {
  /** Ends a set-up that is under way. Gives what stays behind and how to remove it, a line each. */
  close(): Promise<string[]>;
}

/** Goals for the screens. What plays them is loaded when the first goal opens. */
export function goalPort(
  desk: Pick<LearnerDesk, 'path'>,
  startCluster: () => Promise<void>,
  env: NodeJS.ProcessEnv,
): ClosingGoalPort {
  let loaded: Promise<GoalGame> | undefined;
  const game = () => {
    loaded ??= import('./goal-game.ts').then((file) => new file.GoalGame(desk.path, startCluster));
    return loaded;
  };
  const shell = () => courseCommand('cluster', 'shell', '--workspace', desk.path);
  return {
    setUp: async (goal) => (await game()).setUp(goal).catch(addFix),
    leave: async (goal) => (await game()).leave(goal).catch(addFix),
    async open(goal) {
      const look = await (await game()).open(goal).catch(addFix);
      return look && (() => look().catch(addFix));
    },
    close: async () => (await loaded?.catch(() => undefined))?.close() ?? [],
    shellCommand: () => `${formatCd(desk.path)} && npx course cluster shell`,
    async runShell(goal) {
      const { namespaceText, setPage } = await import('../cluster/goal/wording.ts');
      const back = 'Run `exit` to return to the goal screen.';
      printColored(
        `\n${setPage(`# ${goal.title}\n\n${goal.task}${namespaceText(goal)}\n\n${back}`)}\n`,
      );
      if ((await runInTerminal(shell())) !== 0)
        throw new Error("Couldn't open the shell. Run “npx course cluster shell” to see why.");
    },
    hasPanes: Boolean(env.TMUX && env.TMUX_PANE),
    async openPane() {
      const { openTmuxPane } = await import('./tmux-pane.ts');
      await openTmuxPane(env.TMUX_PANE!, process.stdout, shell());
    },
  };
}

/** The screens show only the message of an error. */
function addFix(error: Error): never {
  if (!(error instanceof UsageError)) throw error;
  throw new Error(`${error.message}\n${error.fix}`, { cause: error });
}
