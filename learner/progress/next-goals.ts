import { isReached, type Progress } from './progress-state.ts';

/** The fields of a goal that decide when it's suggested. */
interface OrderedGoal {
  readonly name: string;
  readonly kind: string;
  readonly level: 'easy' | 'medium' | 'hard';
  readonly exercises: readonly string[];
  readonly explanation: string;
  readonly checkpoint?: boolean | undefined;
  readonly throwaway?: boolean | undefined;
}

/**
 * Lists the unreached goals in the order to suggest them, starting after `played` and wrapping
 * around. Someone who has just handled an outage gets the most demanding ones first, and
 * someone who has finished a milestone gets the ones that build on it.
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
  if (played?.checkpoint) return sortAfterEnding(unreached, played);
  return played?.kind === 'outage' ? unreached.toSorted((a, b) => rank(a) - rank(b)) : unreached;
}

/** Outages come first, then the other goals that break the control plane, and then the rest. */
function rank({ kind, throwaway, level }: OrderedGoal): number {
  if (throwaway) return kind === 'outage' ? 0 : 1;
  return { hard: 2, medium: 3, easy: 4 }[level];
}

/**
 * Sorts the goals to follow a milestone's ending: the one that its debrief recommends, those about
 * its exercises, then those about their components, each from easy to hard. Other endings come
 * last, because their milestones should come first.
 */
function sortAfterEnding<Goal extends OrderedGoal>(goals: Goal[], ending: OrderedGoal): Goal[] {
  const levels = ['easy', 'medium', 'hard'];
  const toComponent = (exercise: string) => exercise.split('/')[0];
  const components = ending.exercises.map(toComponent);
  const getDistance = ({ name, checkpoint, exercises }: Goal): number => {
    if (ending.explanation.includes(`cluster goal ${name}\``)) return 0;
    if (checkpoint) return 4;
    if (exercises.some((id) => ending.exercises.includes(id))) return 1;
    return exercises.some((id) => components.includes(toComponent(id))) ? 2 : 3;
  };
  return goals.toSorted(
    (a, b) => getDistance(a) - getDistance(b) || levels.indexOf(a.level) - levels.indexOf(b.level),
  );
}
