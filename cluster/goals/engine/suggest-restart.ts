import { t } from '../../../text/messages.ts';
import type { GoalCluster } from './goal-cluster.ts';

/** Adds the command that sets the goal up again to a problem that the learner can't undo. */
export function suggestRestart({ namespace }: GoalCluster, problem: string): string {
  return t(
    "{problem} To start over, press `R` on the goal's screen, or run `npx course cluster goal {name} --restart`.",
    {
      problem,
      name: namespace,
    },
  );
}
