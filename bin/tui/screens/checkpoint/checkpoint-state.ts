import { listCheckpointLessons, type Milestone } from '../../../../learner/index.ts';
import type { Goal } from '../../ports.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { atQuestion, getQuestion, type ReviewState } from '../review/review-state.ts';

/** The state of a checkpoint, which asks the questions that are left and then offers a goal. */
export interface CheckpointState extends ReviewState {
  readonly kind: 'checkpoint';
  readonly milestone: Milestone;
  /** Whether the learner has yet to do anything here. */
  readonly isJustOpened: boolean;
}

export function createCheckpointState(
  milestone: Milestone,
  { outline, progress }: ScreenContext,
): CheckpointState {
  const ids = listCheckpointLessons(outline, progress, milestone);
  return {
    kind: 'checkpoint',
    milestone,
    lessons: Object.fromEntries(ids.map((id) => [id, null])),
    questions: null,
    isJustOpened: true,
    ...atQuestion(0),
  };
}

/** Returns the milestone's goal, once the questions are over. */
export function getOfferedGoal(state: CheckpointState, { goals }: ScreenContext): Goal | undefined {
  if (!state.questions || getQuestion(state)) return undefined;
  return goals.find(({ name }) => name === state.milestone.goal);
}
