import {
  countQuestionsLeft,
  findDueCheckpoint,
  getCheckpointMinutes,
  isCheckpointPending,
  type Milestone,
  type PathStep,
  skipCheckpoint,
  stepAfterCheckpoint,
} from '../../../../learner/index.ts';
import { clickable, type Line, span } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { type Effect, save } from '../../session/effect.ts';
import { findCompleted } from '../../session/find-completed.ts';
import type { CloseMode, Outcome, StackNavigation } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createGoalState, type GoalState, goalItemStatus } from '../goal/goal-state.ts';
import type { ScreenState } from '../screen-state.ts';
import { openCompletionSummary } from '../summary/completion.ts';
import { type CheckpointState, createCheckpointState } from './checkpoint-state.ts';

/** Returns the milestone whose checkpoint follows this screen's exercise, which has just passed. */
function findOfferedCheckpoint(
  { kind, id }: ScreenState,
  { outline, progress }: ScreenContext,
): Milestone | undefined {
  return kind === 'exercise' && id ? findDueCheckpoint(outline, progress, { kind, id }) : undefined;
}

/** Says that a checkpoint follows this screen, or returns null if none does. */
export function checkpointNotice(state: ScreenState, context: ScreenContext): Line | null {
  const milestone = findOfferedCheckpoint(state, context);
  if (!milestone) return null;
  const text = t('Press ] for a {minutes}-minute checkpoint: three questions, then a task.', {
    minutes: getCheckpointMinutes(milestone),
  });
  return clickable([span(text, 'pass')], { key: ']' });
}

/** Opens the checkpoint that follows this screen, or returns null if none does. */
export function openDueCheckpoint<State extends ScreenState>(
  state: State,
  context: ScreenContext,
): Outcome<State> | null {
  const milestone = findOfferedCheckpoint(state, context);
  if (!milestone) return null;
  return { state, navigation: { to: 'screen', screen: createCheckpointState(milestone, context) } };
}

/**
 * Returns the screen on which a checkpoint continues, which is its task once that has begun. The
 * task doesn't set itself up, because that could replace a goal that was started since.
 */
export function resumeCheckpoint(
  milestone: Milestone,
  context: ScreenContext,
): GoalState | CheckpointState {
  const goal = context.goals.find(({ name }) => name === milestone.goal);
  const hasBegun = goal && goalItemStatus(goal, context.progress) === 'started';
  return hasBegun && countQuestionsLeft(milestone, context.progress) === 0
    ? { ...createGoalState(goal), isCheckpoint: true }
    : createCheckpointState(milestone, context);
}

/** Returns the milestone whose questions or task this screen shows, if any. */
export function findShownCheckpoint(
  state: ScreenState,
  { outline }: ScreenContext,
): Milestone | undefined {
  if (state.kind === 'checkpoint') return (state as CheckpointState).milestone;
  const { goal, isCheckpoint } = state as GoalState;
  return isCheckpoint ? outline.milestones.find((each) => each.goal === goal.name) : undefined;
}

/** Leaves a checkpoint for whatever comes next in the course. An unreached task counts as skipped. */
export function continueAfterCheckpoint<State extends ScreenState>(
  state: State,
  context: ScreenContext,
): Outcome<State> {
  const milestone = findShownCheckpoint(state, context)!;
  const { id } = milestone;
  // The finale and the summaries save no place, so the next launch would come back here.
  const effects: Effect[] = [
    save((progress) => progress.savePlace({ screen: 'exercise', id })),
    { effect: 'hold-goal', goal: null },
  ];
  if (isCheckpointPending(milestone, context.progress))
    effects.push(save((progress) => progress.saveCheckpointSkipped(id)));
  const step = stepAfterCheckpoint(context.outline, context.progress, milestone);
  const completed =
    findCompleted(context.outline, context.progress, skipCheckpoint(context.progress, id)) ??
    context.completed;
  const outcome: Outcome<State> = openCompletionSummary(state, { ...context, completed }) ?? {
    state,
    navigation: navigateToStep(step, context),
  };
  return { ...outcome, effects };
}

/** Opens a step of the path. Milestones are chosen on the map, which also follows the last step. */
export function navigateToStep(
  step: PathStep | undefined,
  context: ScreenContext,
  closes: CloseMode = 'all',
): StackNavigation {
  if (!step || step.kind === 'milestone') return { to: 'map', item: step };
  if (step.kind === 'checkpoint')
    return { to: 'screen', screen: resumeCheckpoint(step.milestone, context) };
  return { to: 'item', item: step, closes };
}
