import { isReached, type Progress } from './progress-state.ts';

/** The fields of a goal that decide when it's suggested. */
interface OrderedGoal {
  readonly name: string;
  readonly kind: string;
  readonly level: 'easy' | 'medium' | 'hard';
  readonly throwaway?: boolean | undefined;
}

/**
 * Lists the unreached goals in the order to suggest them, starting after `played` and wrapping
 * around. Someone who has just handled an outage gets the most demanding ones first.
 */
export function listNextGoals<Goal extends OrderedGoal>(
  goals: readonly Goal[],
  progress: Progress,
  played?: OrderedGoal,
): Goal[] {
  const start = goals.findIndex(({ name }) => name === played?.name) + 1;
  const unreached = [...goals.slice(start), ...goals.slice(0, start)].filter(
    (goal) => goal.name !== played?.name && !isReached(goal, progress),
  );
  return played?.kind === 'outage' ? unreached.toSorted((a, b) => rank(a) - rank(b)) : unreached;
}

/** Outages come first, then the other goals that break the control plane, and then the rest. */
function rank({ kind, throwaway, level }: OrderedGoal): number {
  if (throwaway) return kind === 'outage' ? 0 : 1;
  return { hard: 2, medium: 3, easy: 4 }[level];
}
