import { goalProgress, isReached } from '../../../../learner/index.ts';
import type { ClusterView, Goal, Progress } from '../../ports.ts';
import type { ItemStatus, ScreenContext } from '../../session/world.ts';

/** How far a goal is on the cluster. `absent`: it is not set up. */
export type GoalStanding = 'looking' | 'absent' | 'setting-up' | 'playing' | 'reached' | 'leaving';

/** A goal that is read or played. */
export interface GoalState {
  readonly kind: 'goal';
  readonly goal: Goal;
  readonly standing: GoalStanding;
  /** While it is played, what is still missing. While it is absent, what went wrong. */
  readonly news: string | null;
  /** How many hints are shown; null where the progress tells. */
  readonly hints: number | null;
  readonly view: ClusterView | null;
  /** First line that is visible. */
  readonly top: number;
}

/** The list of all goals. */
export interface GoalListState {
  readonly kind: 'goals';
  /** The place of the selected goal. */
  readonly at: number;
}

/** The screen as it is when it opens. */
export function createGoalState(goal: Goal): GoalState {
  return { kind: 'goal', goal, standing: 'looking', news: null, hints: null, view: null, top: 0 };
}

/** Is the goal on the cluster, so that kubectl can look at it? */
export function isSetUp({ standing }: Pick<GoalState, 'standing'>): boolean {
  return standing === 'playing' || standing === 'reached';
}

/** The hints that the player has asked for. */
export function seenHints({ goal, hints }: GoalState, progress: Progress): readonly string[] {
  return goal.hints.slice(0, hints ?? goalProgress(progress, goal.name).hints);
}

/** The first goal behind this one that is not reached, else the first before it. */
export function goalAfter({ name }: Goal, { goals, progress }: ScreenContext): Goal | undefined {
  const at = goals.findIndex((each) => each.name === name);
  return [...goals.slice(at + 1), ...goals.slice(0, at)].find((each) => !isReached(each, progress));
}

/** `goal, easy, not reached yet` */
export function goalFacts(goal: Goal, progress: Progress): string {
  return `goal, ${goal.level}, ${isReached(goal, progress) ? 'reached' : 'not reached yet'}`;
}

/** Was the goal reached, or at least set up once? */
export function goalStanding(goal: Goal, progress: Progress): ItemStatus {
  if (isReached(goal, progress)) return 'done';
  return Object.hasOwn(progress.goals ?? {}, goal.name) ? 'begun' : 'open';
}

/** `3 of 40 reached` */
export function reachedCount({ goals, progress }: ScreenContext): string {
  return `${goals.filter((goal) => isReached(goal, progress)).length} of ${goals.length} reached`;
}

/** Where in the list the first goal stands that is not reached; 0 if all are. */
export function firstOpenAt({
  goals,
  progress,
}: Pick<ScreenContext, 'goals' | 'progress'>): number {
  const at = goals.findIndex((goal) => !isReached(goal, progress));
  return Math.max(0, at);
}
