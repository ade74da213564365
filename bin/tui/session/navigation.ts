import { isJustFinished, isNew } from '../../../learner/index.ts';
import type { ItemRef, Place } from '../ports.ts';
import { revealSelection } from '../screens/home/home-actions.ts';
import { createHomeState, type HomeState } from '../screens/home/home-state.ts';
import type { ForegroundOptions } from '../screens/screen.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import { createSummaryState } from '../screens/summary/summary-state.ts';
import { getScreen } from '../screens.ts';
import type { Effect } from './effect.ts';
import type { Closes, Navigation } from './outcome.ts';
import { findItem, nextItem, type ScreenContext } from './world.ts';

/** The open screens, the outermost first, and what is to be done outside. */
export interface Way {
  readonly screens: readonly ScreenState[];
  readonly effects: readonly Effect[];
}

/** Home, and what was open above it when the learner left, or what comes next if that was finished. At the first start the first exercise opens at once. */
export function resumePlace(context: ScreenContext): Way {
  const { place } = context.progress;
  const { screen, id } = place;
  const next = nextItem(context.outline, context.progress);
  if (isNew(context.progress) && next) return openItem([createHomeState(next)], next, context);
  const selected = findOnHome(place, context) ?? next ?? null;
  if (screen === 'home' || id === null) return showFront([createHomeState(selected)], context);
  const item = findItem(context.outline, { kind: screen, id });
  if (!item) return showFront([createHomeState(selected)], context);
  if (context.completed && isJustFinished(item, context.progress))
    return openScreen([createHomeState(next ?? item)], createSummaryState(null), context);
  if (next && isJustFinished(item, context.progress))
    return openItem([createHomeState(next)], next, context);
  return openItem([createHomeState(item)], item, context, place);
}

/** The item that was selected. An older course has kept its id alone. */
function findOnHome({ id, kind }: Place, { outline }: ScreenContext): ItemRef | undefined {
  if (id === null) return undefined;
  const kinds = kind ? [kind] : (['lesson', 'exercise'] as const);
  return kinds.map((each) => findItem(outline, { kind: each, id })).find(Boolean);
}

/** The screens after going somewhere. */
export function goTo(
  screens: readonly ScreenState[],
  go: Exclude<Navigation, { readonly to: 'help' }>,
  context: ScreenContext,
): Way {
  if (go.to === 'back') return showFront(screens.slice(0, -1), context);
  if (go.to === 'map')
    return showFront(go.item ? [createHomeState(go.item)] : screens.slice(0, 1), context);
  const below = closeScreens(screens, go.closes);
  if (go.to === 'screen')
    return openScreen(
      below.filter(({ kind }) => kind !== go.screen.kind),
      go.screen,
      context,
    );
  const way = openItem(below, go.item, context);
  return go.seek ? { ...way, screens: seekInFront(way.screens, go.seek, context) } : way;
}

function closeScreens(screens: readonly ScreenState[], closes?: Closes): readonly ScreenState[] {
  if (closes === 'all') return screens.slice(0, 1);
  return closes === 'front' ? screens.slice(0, -1) : screens;
}

/** The lesson or the brief in front opens at these words. */
function seekInFront(
  screens: readonly ScreenState[],
  words: string,
  context: ScreenContext,
): readonly ScreenState[] {
  const front = screens.at(-1)!;
  return [...screens.slice(0, -1), getScreen(front).scrollToText?.(front, words, context) ?? front];
}

/** Opens an item above the others; one that is open already comes to the front instead. */
function openItem(
  screens: readonly ScreenState[],
  item: ItemRef,
  context: ScreenContext,
  place?: Place,
): Way {
  const at = screens.findIndex(({ kind, id }) => kind === item.kind && id === item.id);
  if (at >= 0) return showFront(screens.slice(0, at + 1), context);
  return openScreen(screens, getScreen(item).open!(item.id, context, place), context);
}

/** Screens between home and the one in front. The oldest gives way, so that three times Esc always lead to the map. */
const mostBetween = 2;

function openScreen(
  screens: readonly ScreenState[],
  screen: ScreenState,
  context: ScreenContext,
): Way {
  const between = screens.slice(1).slice(-mostBetween);
  const way = showFront([...screens.slice(0, 1), ...between, screen], context);
  return {
    ...way,
    effects: [...(getScreen(screen).initialEffects?.(screen, context) ?? []), ...way.effects],
  };
}

/** What another screen in front needs: to be remembered, its file watched or no file any more. */
function showFront(screens: readonly ScreenState[], context: ScreenContext): Way {
  const front = screens.at(-1)!;
  const {
    watchedExercise = null,
    runsSimulation,
    playsScene,
    showsLiveCluster,
    goal,
    checksGoal,
  } = inFrontOf(front);
  return {
    screens: selectOnHome(screens, context),
    effects: [
      ...placeOf(front),
      { effect: 'watch', exercise: watchedExercise },
      ...(runsSimulation ? [] : [{ effect: 'end-simulation' } as const]),
      ...(playsScene ? [] : [{ effect: 'stop-scene' } as const]),
      showsLiveCluster ? { effect: 'follow-cluster', goal } : { effect: 'leave-cluster' },
      { effect: 'follow-goal', goal: (checksGoal && goal) || null },
    ],
  };
}

function inFrontOf(screen: ScreenState): ForegroundOptions {
  return getScreen(screen).foreground?.(screen) ?? {};
}

/** The effect that remembers which screen is open; of one that has no place, the one below stays remembered. */
export function placeOf(screen: ScreenState): Effect[] {
  const { place } = inFrontOf(screen);
  return place ? [{ effect: 'keep-place', place }] : [];
}

/** Home's selection goes along with what is open, so that it is there on the way back. */
function selectOnHome(
  screens: readonly ScreenState[],
  context: ScreenContext,
): readonly ScreenState[] {
  const [home, ...above] = screens;
  const { item } = inFrontOf(screens.at(-1)!);
  if (!isHome(home) || !item) return screens;
  return [revealSelection({ ...home, selected: item }, context), ...above];
}

function isHome(screen: ScreenState | undefined): screen is HomeState {
  return screen?.kind === 'home';
}
