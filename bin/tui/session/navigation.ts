// Manages the terminal UI's stack of screens, with home always at the bottom. An item is a lesson
// or an exercise, and a place is the saved screen that the next launch resumes. The functions are
// pure: they return the new stack, and effects that start the top screen's background work and stop
// the rest.

import {
  isDone,
  isExercise,
  isNewLearner,
  isSameItem,
  itemsOf,
  listDone,
  nextStep,
  type OutlineItem,
  type PathStep,
} from '../../../learner/index.ts';
import { findInterrupted, findItem, type ItemRef } from '../../../presenter/index.ts';
import type { Place } from '../ports.ts';
import { findShownTask, navigateToStep } from '../screens/checkpoint/checkpoint-navigation.ts';
import { type GoalState, isStep } from '../screens/goal/goal-state.ts';
import { revealSelection } from '../screens/home/home-actions.ts';
import { createHomeState, type HomeState } from '../screens/home/home-state.ts';
import { createRecapState } from '../screens/recap/recap-state.ts';
import type { ForegroundOptions } from '../screens/screen.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import { createSummaryState } from '../screens/summary/summary-state.ts';
import { getScreen } from '../screens.ts';
import { type Effect, save } from './effect.ts';
import type { CloseMode, StackNavigation } from './outcome.ts';
import type { ScreenContext } from './screen-context.ts';

/** The new screen stack, bottom first, and the effects to run. */
export interface NavigationResult {
  readonly screens: readonly ScreenState[];
  readonly effects: readonly Effect[];
}

/** Opens the recap if it has something to say or to ask, and else the saved place. */
export function openFirstScreens(context: ScreenContext): NavigationResult {
  const recap = context.firstExercise ? undefined : createRecapState(context);
  return recap ? openScreen([createHomeState(null)], recap, context) : restoreScreens(context);
}

/**
 * Restores the screens of the previous session, or opens the next step if the last one was
 * finished. The first launch opens the first exercise directly.
 */
function restoreScreens(context: ScreenContext): NavigationResult {
  if (context.firstExercise) {
    const item = findItem(context.outline, { kind: 'exercise', id: context.firstExercise })!;
    return openItem([createHomeState(item)], item, context);
  }
  const { outline, progress } = context;
  const { place } = progress;
  const { screen, id } = place;
  const next = nextStep(outline, progress);
  const open = (step: PathStep | undefined): NavigationResult => {
    const home = [createHomeState(step ?? null)];
    // The finale's scene would start the cluster, which a launch shouldn't do unasked.
    if (step?.kind === 'finale') return openScreen(home, createSummaryState(null), context);
    return navigate(home, navigateToStep(step, context), context);
  };
  if (isNewLearner(progress)) return open(next);
  if (place.inCheckpoint) return open(findInterrupted(outline, progress) ?? next);
  // The map's status line announces a checkpoint, so the cursor shouldn't be elsewhere.
  const saved = next?.kind === 'checkpoint' ? undefined : findSavedSelection(place, context);
  const selected = saved ?? next ?? null;
  const item = screen !== 'home' && id !== null && findItem(outline, { kind: screen, id });
  if (item && next && wasLeftFinished(item, context)) return open(next);
  if (!item) return activateTopScreen([createHomeState(selected)], context);
  return openItem([createHomeState(item)], item, context, place);
}

/** Returns whether the learner quit right after finishing this item, rather than while revisiting it. */
function wasLeftFinished(item: OutlineItem, { outline, progress }: ScreenContext): boolean {
  const last = isExercise(item) ? progress.current : listDone(itemsOf(outline), progress).at(-1);
  return isSameItem(item, last) && isDone(item, progress);
}

/** Returns the item that was selected on the home screen. Older versions only saved its id. */
function findSavedSelection({ id, kind }: Place, { outline }: ScreenContext): ItemRef | undefined {
  if (id === null) return undefined;
  const kinds = kind ? [kind] : (['lesson', 'exercise'] as const);
  return kinds.map((each) => findItem(outline, { kind: each, id })).find(Boolean);
}

/**
 * Applies a navigation to the screen stack. `map` is the home screen. `closes` first removes the
 * top screen (`front`) or everything above home (`all`).
 */
export function navigate(
  screens: readonly ScreenState[],
  navigation: StackNavigation,
  context: ScreenContext,
): NavigationResult {
  if (navigation.to === 'back') return activateTopScreen(screens.slice(0, -1), context);
  if (navigation.to === 'saved-place') return restoreScreens(context);
  if (navigation.to === 'map')
    return activateTopScreen(
      navigation.item ? [createHomeState(navigation.item)] : screens.slice(0, 1),
      context,
    );
  // A question is over once it has been answered, so Esc must not lead back to it.
  const below = closeScreens(screens, navigation.closes).filter(({ kind }) => kind !== 'skip');
  if (navigation.to === 'screen')
    return openScreen(
      below.filter(({ kind }) => kind !== navigation.screen.kind),
      navigation.screen,
      context,
    );
  const result = openItem(below, navigation.item, context);
  return navigation.scrollTo
    ? { ...result, screens: scrollTopScreenTo(result.screens, navigation.scrollTo, context) }
    : result;
}

function closeScreens(screens: readonly ScreenState[], closes?: CloseMode): readonly ScreenState[] {
  if (closes === 'all') return screens.slice(0, 1);
  return closes === 'front' ? screens.slice(0, -1) : screens;
}

/** Scrolls the top screen's lesson or brief to the given text. */
function scrollTopScreenTo(
  screens: readonly ScreenState[],
  text: string,
  context: ScreenContext,
): readonly ScreenState[] {
  const top = screens.at(-1)!;
  return [...screens.slice(0, -1), getScreen(top).scrollToText?.(top, text, context) ?? top];
}

/** Opens an item on top of the stack. If it's already open, closes the screens above it instead. */
function openItem(
  screens: readonly ScreenState[],
  item: ItemRef,
  context: ScreenContext,
  place?: Place,
): NavigationResult {
  const index = screens.findIndex(({ kind, id }) => kind === item.kind && id === item.id);
  if (index >= 0) return activateTopScreen(screens.slice(0, index + 1), context);
  return openScreen(screens, getScreen(item).open!(item.id, context, place), context);
}

/**
 * The maximum number of screens between home and the top one. The oldest is dropped, so that
 * pressing Esc three times always reaches home.
 */
const maxIntermediateScreens = 2;

function openScreen(
  screens: readonly ScreenState[],
  screen: ScreenState,
  context: ScreenContext,
): NavigationResult {
  const between = screens.slice(1).slice(-maxIntermediateScreens);
  const result = activateTopScreen([...screens.slice(0, 1), ...between, screen], context);
  return {
    ...result,
    effects: [...(getScreen(screen).initialEffects?.(screen, context) ?? []), ...result.effects],
  };
}

/**
 * Returns the effects for a new top screen: saving it as the place to resume, and starting or
 * stopping its background work.
 */
function activateTopScreen(
  screens: readonly ScreenState[],
  context: ScreenContext,
): NavigationResult {
  const top = screens.at(-1)!;
  const {
    watchedExercise = null,
    runsSimulation,
    playsScene,
    showsLiveCluster,
    goal,
    checksGoal,
    setsUpGoal,
  } = getForegroundOptions(top);
  const held = screens.find((each): each is GoalState => each.kind === 'goal');
  return {
    screens: selectOnHome(screens, context),
    effects: [
      ...savePlaceEffects(screens, context),
      { effect: 'watch', exercise: watchedExercise },
      ...(runsSimulation ? [] : [{ effect: 'end-simulation' } as const]),
      ...(playsScene ? [] : [{ effect: 'stop-scene' } as const]),
      showsLiveCluster ? { effect: 'follow-cluster', goal } : { effect: 'leave-cluster' },
      { effect: 'hold-goal', goal: held?.goal ?? null, isStep: !!held && isStep(held) },
      { effect: 'follow-goal', goal: (checksGoal && goal) || null, setsUp: setsUpGoal },
    ],
  };
}

function getForegroundOptions(screen: ScreenState): ForegroundOptions {
  return getScreen(screen).foreground?.(screen) ?? {};
}

/**
 * Returns the effect that saves the top screen as the place to resume. Screens without a place leave
 * the saved one unchanged. A checkpoint or the project stays the place during a look-up from it.
 */
export function savePlaceEffects(
  screens: readonly ScreenState[],
  context: ScreenContext,
): Effect[] {
  const work = screens.findLast((each) => each.kind === 'exercise' || findShownTask(each, context));
  const task = work && findShownTask(work, context);
  const place: Place | undefined = task
    ? { screen: 'home', id: task.id, inCheckpoint: true }
    : getForegroundOptions(screens.at(-1)!).place;
  return place ? [save((progress) => progress.savePlace(place))] : [];
}

/** Selects the open item on the home screen, so that it's selected when the learner returns. */
function selectOnHome(
  screens: readonly ScreenState[],
  context: ScreenContext,
): readonly ScreenState[] {
  const [home, ...above] = screens;
  const { item } = getForegroundOptions(screens.at(-1)!);
  if (!isHome(home) || (!item && above.length > 0)) return screens;
  return [revealSelection({ ...home, selected: item ?? home.selected }, context), ...above];
}

function isHome(screen: ScreenState | undefined): screen is HomeState {
  return screen?.kind === 'home';
}
