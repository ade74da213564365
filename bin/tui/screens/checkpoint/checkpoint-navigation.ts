import { finaleId } from '../../../../cluster/index.ts';
import {
  countQuestionsLeft,
  findMilestoneOf,
  getCheckpointMinutes,
  isMilestoneReached,
  type Milestone,
  type Move,
  moveOn,
  nextStep,
  type PathStep,
  projectStep,
  questionCount,
  type StepRef,
  toStep,
} from '../../../../learner/index.ts';
import { createSceneState, findEnding } from '../../../../presenter/index.ts';
import { clickable, type Line, span } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import type { Place } from '../../ports.ts';
import { type Effect, save } from '../../session/effect.ts';
import type { CloseMode, Outcome, StackNavigation } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createGoalState, type GoalState, goalItemStatus, isProject } from '../goal/goal-state.ts';
import type { ScreenState } from '../screen-state.ts';
import { askBeforeSkipping } from '../skip/skip-state.ts';
import { openCompletionSummary } from '../summary/completion.ts';
import { createSummaryState } from '../summary/summary-state.ts';
import { createTakeawaysState } from '../takeaways/takeaways-state.ts';
import { type CheckpointState, createCheckpointState } from './checkpoint-state.ts';

/** Invites the learner to an exercise's checkpoint if that's the next step, or returns null. */
export function checkpointNotice(
  exercise: StepRef,
  { outline, progress }: ScreenContext,
): Line | null {
  const next = nextStep(outline, progress);
  if (next?.kind !== 'checkpoint' || next.milestone !== findMilestoneOf(outline, exercise))
    return null;
  if (countQuestionsLeft(next, progress) < questionCount) return null;
  const text = t('Press ] for a {minutes}-minute checkpoint: three questions, then a task.', {
    minutes: getCheckpointMinutes(next.milestone),
  });
  return clickable([span(text, 'pass')], { key: ']' });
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

/** Returns the checkpoint or the final project that this screen shows, if any. */
export function findShownTask(
  state: ScreenState,
  { outline }: ScreenContext,
): PathStep | undefined {
  if (state.kind === 'checkpoint')
    return toStep('checkpoint', (state as CheckpointState).milestone);
  const { goal, isCheckpoint } = state as GoalState;
  if (state.kind === 'goal' && isProject(goal)) return projectStep;
  const milestone = isCheckpoint && outline.milestones.find((each) => each.goal === goal.name);
  return milestone ? toStep('checkpoint', milestone) : undefined;
}

/** Leaves the checkpoint or the final project on screen, and asks first if that skips it. */
export function continueAfterTask<State extends ScreenState>(
  state: State,
  context: ScreenContext,
): Outcome<State> {
  const task = findShownTask(state, context)!;
  return askBeforeSkipping(state, context, task) ?? leaveTask(state, context, task);
}

/** Leaves a checkpoint or the final project for the next step. A built milestone's takeaways come first. */
export function leaveTask<State>(
  state: State,
  context: ScreenContext,
  task: PathStep,
): Outcome<State> {
  const { kind, id } = task;
  const outcome = openTakeaways(state, context, task) ?? goToNextStep(state, context, task);
  const place: Place = kind === 'goal' ? { screen: 'home', id: null } : { screen: 'exercise', id };
  // The finale and the summaries save no place, so the next launch would come back here.
  const effects: Effect[] = [
    save((progress) => progress.savePlace(place)),
    { effect: 'hold-goal', goal: null },
    ...(outcome.effects ?? []),
  ];
  return { ...outcome, effects };
}

function openTakeaways<State>(
  state: State,
  context: ScreenContext,
  task: PathStep,
): Outcome<State> | null {
  if (task.kind !== 'checkpoint' || !isMilestoneReached(task.milestone, context.progress))
    return null;
  const screen = createTakeawaysState(task.id);
  return {
    state,
    navigation: { to: 'screen', screen, closes: 'all' },
    effects: saveSkips(moveOn(context.outline, context.progress, task)),
  };
}

function saveSkips({ skips }: Move): Effect[] {
  return skips.length > 0 ? [save((progress) => progress.saveSkips(skips))] : [];
}

/**
 * Opens the next step, and skips `from` if that was it. The summary of a component that was just
 * completed comes in between, but waits until after a checkpoint that the exercise has offered.
 */
export function goToNextStep<State>(
  state: State,
  context: ScreenContext,
  from?: StepRef,
): Outcome<State> {
  const move = moveOn(context.outline, context.progress, from);
  const { to } = move;
  const offersCheckpoint = from?.kind === 'exercise' && checkpointNotice(from, context) !== null;
  const summary = !offersCheckpoint && openCompletionSummary(state, context);
  return {
    ...(summary || { state, navigation: navigateToStep(to, context) }),
    effects: saveSkips(move),
  };
}

/** Opens a step of the path. Milestones are chosen on the map, and the course ends on its summary. */
export function navigateToStep(
  step: PathStep | undefined,
  context: ScreenContext,
  closes: CloseMode = 'all',
): StackNavigation {
  if (!step && findEnding(context.outline, context.progress) === 'course')
    return { to: 'screen', screen: createSummaryState(null), closes: 'all' };
  if (!step || step.kind === 'milestone') return { to: 'map', item: step };
  if (step.kind === 'checkpoint')
    return { to: 'screen', screen: resumeCheckpoint(step.milestone, context) };
  if (step.kind === 'finale')
    return { to: 'screen', screen: createSceneState(finaleId, context), closes: 'all' };
  if (step.kind !== 'goal') return { to: 'item', item: step, closes };
  const goal = context.goals.find(isProject);
  return goal ? { to: 'screen', screen: createGoalState(goal), closes } : { to: 'map' };
}
