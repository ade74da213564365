import { isJustFinished, isNew } from '../../../learner/index.ts';
import type { ItemName, Place } from '../ports.ts';
import { createHomeState, type HomeState } from '../screens/home/home-state.ts';
import { showSelection } from '../screens/home/home-ways.ts';
import { createPartState } from '../screens/part/part-state.ts';
import type { InFront } from '../screens/screen.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import { screenOf } from '../screens.ts';
import type { Effect } from './effect.ts';
import type { Closes, Go } from './outcome.ts';
import { findItem, nextItem, type World } from './world.ts';

/** The open screens, the outermost first, and what is to be done outside. */
export interface Way {
  readonly screens: readonly ScreenState[];
  readonly effects: readonly Effect[];
}

/** Home, and what was open above it when the learner left, or what comes next if that was finished. At the first start the first exercise opens at once. */
export function resumePlace(world: World): Way {
  const { place } = world.progress;
  const { screen, id } = place;
  const next = nextItem(world.outline, world.progress);
  if (isNew(world.progress) && next) return openItem([createHomeState(next)], next, world);
  const selected = findOnHome(place, world) ?? next ?? null;
  if (screen === 'home' || id === null) return showFront([createHomeState(selected)], world);
  const item = findItem(world.outline, { kind: screen, id });
  if (!item) return showFront([createHomeState(selected)], world);
  if (world.completed && isJustFinished(item, world.progress))
    return openScreen([createHomeState(next ?? item)], createPartState(null), world);
  if (next && isJustFinished(item, world.progress))
    return openItem([createHomeState(next)], next, world);
  return openItem([createHomeState(item)], item, world, place);
}

/** The item that was selected. An older course has kept its id alone. */
function findOnHome({ id, kind }: Place, { outline }: World): ItemName | undefined {
  if (id === null) return undefined;
  const kinds = kind ? [kind] : (['lesson', 'exercise'] as const);
  return kinds.map((each) => findItem(outline, { kind: each, id })).find(Boolean);
}

/** The screens after going somewhere. */
export function goTo(
  screens: readonly ScreenState[],
  go: Exclude<Go, { readonly to: 'help' }>,
  world: World,
): Way {
  if (go.to === 'back') return showFront(screens.slice(0, -1), world);
  if (go.to === 'map')
    return showFront(go.item ? [createHomeState(go.item)] : screens.slice(0, 1), world);
  const below = closeScreens(screens, go.closes);
  if (go.to === 'screen')
    return openScreen(
      below.filter(({ kind }) => kind !== go.screen.kind),
      go.screen,
      world,
    );
  const way = openItem(below, go.item, world);
  return go.seek ? { ...way, screens: seekInFront(way.screens, go.seek, world) } : way;
}

function closeScreens(screens: readonly ScreenState[], closes?: Closes): readonly ScreenState[] {
  if (closes === 'all') return screens.slice(0, 1);
  return closes === 'front' ? screens.slice(0, -1) : screens;
}

/** The lesson or the brief in front opens at these words. */
function seekInFront(
  screens: readonly ScreenState[],
  words: string,
  world: World,
): readonly ScreenState[] {
  const front = screens.at(-1)!;
  return [...screens.slice(0, -1), screenOf(front).seek?.(front, words, world) ?? front];
}

/** Opens an item above the others; one that is open already comes to the front instead. */
function openItem(
  screens: readonly ScreenState[],
  item: ItemName,
  world: World,
  place?: Place,
): Way {
  const at = screens.findIndex(({ kind, id }) => kind === item.kind && id === item.id);
  if (at >= 0) return showFront(screens.slice(0, at + 1), world);
  return openScreen(screens, screenOf(item).open!(item.id, world, place), world);
}

/** Screens between home and the one in front. The oldest gives way, so that three times Esc always lead to the map. */
const mostBetween = 2;

function openScreen(screens: readonly ScreenState[], screen: ScreenState, world: World): Way {
  const between = screens.slice(1).slice(-mostBetween);
  const way = showFront([...screens.slice(0, 1), ...between, screen], world);
  return { ...way, effects: [...(screenOf(screen).begin?.(screen, world) ?? []), ...way.effects] };
}

/** What another screen in front needs: to be remembered, its file watched or no file any more. */
function showFront(screens: readonly ScreenState[], world: World): Way {
  const front = screens.at(-1)!;
  const { watched = null, playing, scene, live, goal, checks } = inFrontOf(front);
  return {
    screens: selectOnHome(screens, world),
    effects: [
      ...placeOf(front),
      { effect: 'watch', exercise: watched },
      ...(playing ? [] : [{ effect: 'end-simulation' } as const]),
      ...(scene ? [] : [{ effect: 'stop-scene' } as const]),
      live ? { effect: 'follow-cluster', goal } : { effect: 'leave-cluster' },
      { effect: 'follow-goal', goal: (checks && goal) || null },
    ],
  };
}

function inFrontOf(screen: ScreenState): InFront {
  return screenOf(screen).inFront?.(screen) ?? {};
}

/** The effect that remembers which screen is open; of one that has no place, the one below stays remembered. */
export function placeOf(screen: ScreenState): Effect[] {
  const { place } = inFrontOf(screen);
  return place ? [{ effect: 'keep-place', place }] : [];
}

/** Home's selection goes along with what is open, so that it is there on the way back. */
function selectOnHome(screens: readonly ScreenState[], world: World): readonly ScreenState[] {
  const [home, ...above] = screens;
  const { item } = inFrontOf(screens.at(-1)!);
  if (!isHome(home) || !item) return screens;
  return [showSelection({ ...home, selected: item }, world), ...above];
}

function isHome(screen: ScreenState | undefined): screen is HomeState {
  return screen?.kind === 'home';
}
