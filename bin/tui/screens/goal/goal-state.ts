import { goalProgress } from '../../../learner/progress/progress-state.ts';
import type { Goal, Progress } from '../../ports.ts';

/** A goal whose task is read. It is played with a command, so no cluster is needed here. */
export interface GoalState {
  readonly kind: 'goal';
  readonly goal: Goal;
  /** First line that is visible. */
  readonly top: number;
}

/** The screen as it is when it opens. */
export function createGoalState(goal: Goal): GoalState {
  return { kind: 'goal', goal, top: 0 };
}

/** Was the goal ever reached? */
export function isReached({ name }: Goal, progress: Progress): boolean {
  return goalProgress(progress, name).reachedAt !== undefined;
}

/** The command that plays a goal. */
export function goalCommand({ name }: Goal): string {
  return `npx course cluster goal ${name}`;
}

/** `goal, easy, not reached yet` */
export function goalFacts(goal: Goal, progress: Progress): string {
  return `goal, ${goal.level}, ${isReached(goal, progress) ? 'reached' : 'not reached yet'}`;
}
