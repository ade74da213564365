import { finaleId, storyId } from '../../../cluster/index.ts';
import { itemsOf, titleOf } from '../../../learner/index.ts';
import { createSceneState } from '../screens/scene/scene-state.ts';
import { messages as sceneMessages } from '../screens/scene/wording.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import { openSimulation } from '../screens/simulation/open-simulation.ts';
import type { Navigation } from './outcome.ts';
import type { ScreenContext } from './screen-context.ts';

/**
 * A screen that has a URL on the website. Users bookmark these addresses, so they must not change.
 */
export interface Destination extends ScreenState {
  readonly address: string;
  readonly title: string;
  readonly open: (context: ScreenContext) => {
    readonly navigation: Navigation;
    readonly message?: string;
  };
}

const map: Destination = {
  kind: 'home',
  address: 'map',
  title: 'The map',
  open: () => ({ navigation: { to: 'map' } }),
};

/** Returns all screens that have an address. */
export function listDestinations({ outline }: Pick<ScreenContext, 'outline'>): Destination[] {
  const fromItems = itemsOf(outline).flatMap((item): Destination[] => {
    const { kind, id } = item;
    const title = titleOf(item);
    const open = () => ({ navigation: { to: 'item', item } }) as const;
    if (item.kind === 'lesson') return [{ kind, id, title, open, address: `lesson/${id}` }];
    return [
      { kind, id, title, open, address: id },
      ...(item.exercise.simulation === id ? [toSimulation(id, title)] : []),
      ...(item.exercise.hasScene ? [toScene(id, `${sceneMessages.title}: ${title}`)] : []),
    ];
  });
  const finale = { ...toScene(finaleId, sceneMessages.finale), address: 'finale' };
  return [map, ...fromItems, toSimulation(storyId, 'The whole cluster'), finale];
}

/**
 * Returns the destination of the top screen. A screen without an address, such as the search, uses
 * that of the screen below it.
 */
export function findDestination(
  screens: readonly ScreenState[],
  context: ScreenContext,
): Destination {
  const destinations = listDestinations(context);
  const matches = screens.map(({ kind, id }) =>
    destinations.find((destination) => destination.kind === kind && destination.id === id),
  );
  return matches.findLast(Boolean) ?? map;
}

function toSimulation(id: string, title: string): Destination {
  return {
    kind: 'simulation',
    id,
    address: `simulation/${id}`,
    title: `Simulation: ${title}`,
    open: (context) => openSimulation(id, context),
  };
}

function toScene(id: string, title: string): Destination {
  return {
    kind: 'scene',
    id,
    address: `scene/${id}`,
    title,
    open: (context) => ({ navigation: { to: 'screen', screen: createSceneState(id, context) } }),
  };
}
