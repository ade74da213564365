import {
  findFirstUnfinished,
  findMilestoneOf,
  isOnCorePath,
  isPassing,
  listLaterMilestones,
  type Milestone,
  nextItem,
  nextMilestone,
  nextStep,
  recommendMilestone,
  toStep,
} from '../../../../learner/index.ts';
import { lookUpExercise } from '../../../../presenter/index.ts';
import { t } from '../../../../text/messages.ts';
import type { ExerciseItem } from '../../ports.ts';
import { save } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { firstUnreachedIndex } from '../goal/goal-state.ts';
import { homeList, selectedEntry } from './home-list.ts';
import { getListing, isAllShown } from './home-sections.ts';
import {
  createHomeState,
  type HomeAction,
  type HomeState,
  homeReducer,
  isListed,
} from './home-state.ts';

/** Applies an action, and scrolls back to the selection if that changed which items are listed. */
export function applyHomeAction(
  state: HomeState,
  context: ScreenContext,
  action: HomeAction,
): Outcome<HomeState> {
  const list = homeList(state, context);
  const next = homeReducer(state, action, list);
  const isSameList = homeList(next, context) === list;
  return { state: isSameList ? next : revealSelection({ ...next, top: 0 }, context) };
}

/** Scrolls to the selection. If it's no longer listed, selects the next goal or item instead. */
export function revealSelection(state: HomeState, context: ScreenContext): HomeState {
  const list = homeList(state, context);
  const goal =
    state.selected?.kind === 'goal' ? context.goals[firstUnreachedIndex(context)] : undefined;
  const nextGoal = goal && ({ kind: 'goal', id: goal.name } as const);
  const item = [
    state.selected,
    nextGoal,
    nextStep(context.outline, context.progress),
    // The full course has no rows for checkpoints and milestones.
    nextItem(context.outline, context.progress),
    list.items[0]?.item,
  ].find((each) => each && isListed(each, list));
  if (!item) return state;
  const select = (top: number): HomeState =>
    homeReducer({ ...state, top }, { type: 'select', item }, list);
  const revealed = select(state.top);
  // If the list has to scroll anyway, show the selection's milestone from its heading.
  return revealed.top === state.top
    ? revealed
    : select(findHeadingLine(revealed, context) ?? state.top);
}

function findHeadingLine(state: HomeState, context: ScreenContext): number | undefined {
  const entry = selectedEntry(state, context);
  if (!entry || entry.kind === 'goal' || entry.kind === 'challenge' || entry.kind === 'milestone')
    return undefined;
  if (getListing(state, context) !== 'milestones') return undefined;
  const milestone =
    entry.kind === 'checkpoint' ? entry.milestone : findMilestoneOf(context.outline, entry);
  const first = homeList(state, context).items.find(({ item }) => item === milestone?.items[0]);
  return first && first.line - 1;
}

/**
 * Returns the passed exercise whose scene `w` plays: the selected one, or else the one worked on
 * last.
 */
export function findOfferedScene(
  { selected }: HomeState,
  { outline, progress }: ScreenContext,
): ExerciseItem['exercise'] | undefined {
  return [selected, progress.current]
    .map((item) => (item?.kind === 'exercise' ? lookUpExercise(outline, item.id) : undefined))
    .find((exercise) => exercise?.hasScene && isPassing(progress, exercise.id));
}

/** Switches between the milestones and the full course, and saves the choice. */
export function toggleFullCourse(state: HomeState, context: ScreenContext): Outcome<HomeState> {
  const showsAll = !isAllShown(state, context);
  return {
    state: revealSelection({ ...state, showsAll, search: null, top: 0 }, context),
    effects: [save((progress) => progress.saveShowsAll(showsAll))],
  };
}

/** Leaves the core path for the full course, or returns to it. */
export function toggleCorePath(state: HomeState, context: ScreenContext): Outcome<HomeState> {
  const leaves = isOnCorePath(context.outline, context.progress);
  return {
    state: revealSelection({ ...state, showsAll: leaves, search: null, top: 0 }, context),
    effects: [save((progress) => progress.saveLeftCorePath(leaves))],
    message: leaves
      ? t("You've left the core path. Next now follows whatever you work on.")
      : t("You're back on the core path."),
  };
}

/** Goes to the list of later milestones. */
export function showMilestones(_: HomeState, context: ScreenContext): Outcome<HomeState> {
  const { outline, progress } = context;
  const milestone =
    nextMilestone(outline, progress) ??
    recommendMilestone(outline, progress) ??
    listLaterMilestones(outline)[0]!;
  return { state: revealSelection(createHomeState(toStep('milestone', milestone)), context) };
}

/** Scrolls to a milestone's heading, and makes "Next" continue there unless it's finished. */
export function chooseMilestone(
  state: HomeState,
  context: ScreenContext,
  milestone: Milestone,
): Outcome<HomeState> {
  const next = findFirstUnfinished(milestone, context.progress);
  const selected = next ?? toStep('checkpoint', milestone);
  return {
    state: revealSelection({ ...state, selected }, context),
    effects: [
      save((progress) => progress.saveShowsAll(false)),
      ...(next ? [save((progress) => progress.saveCurrent(next))] : []),
    ],
  };
}
