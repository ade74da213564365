import { hasOwnWay } from '../../../../learner/index.ts';
import { findEnd } from '../../../built/built.ts';
import { searchTable } from '../../input/search-keys.ts';
import { nextItem, type World } from '../../session/world.ts';
import type { InFront, Screen } from '../screen.ts';
import { type HomeFacts, homeKeys } from './home-keys.ts';
import { homeList } from './home-list.ts';
import { homeMouse } from './home-mouse.ts';
import { homePicture } from './home-picture.ts';
import { isAllShown } from './home-sections.ts';
import { type HomeState, homeEdges, matchesOf } from './home-state.ts';
import { actAtHome, sceneAtHome, showSelection } from './home-ways.ts';

/** The map of the cluster and the list of what there is to do. */
export const homeScreen: Screen<HomeState, HomeFacts, 'home' | 'search'> = {
  kind: 'home',
  modes: {
    home: { title: 'Home', keys: homeKeys },
    search: searchTable(actAtHome, ({ search }) => search?.query),
  },
  mode: ({ search }) => (search?.typing ? 'search' : 'home'),
  facts: homeFacts,
  hear: {
    resized: (state, _, world) => showSelection(state, world),
    'progress-changed': followProgress,
  },
  inFront,
  picture: homePicture,
  mouse: homeMouse,
};

function homeFacts(state: HomeState, world: World): HomeFacts {
  const list = homeList(state, world);
  return {
    ...homeEdges(state, list),
    all: isAllShown(state, world),
    assigned: world.outline.assignment?.leads,
    hasEnd: findEnd(world.outline, world.progress) !== null,
    hasScene: sceneAtHome(state, world) !== undefined,
    atGoal: state.selected?.kind === 'goal',
    outermost: state.search === null,
    next: world.completed !== null || nextItem(world.outline, world.progress) !== undefined,
    matches: state.search ? matchesOf(state.search.query, list).length : null,
  };
}

/** On the core path or in an assignment, the progress has the learner's choice. So the map can grow by itself when the way is left or finished. */
function followProgress(state: HomeState, _: object, world: World): HomeState {
  const isKept = state.all === world.progress.showsAll && hasOwnWay(world.outline, world.progress);
  return showSelection(isKept ? { ...state, all: null } : state, world);
}

/** A goal is kept without its kind, because older courses take a progress with another kind for broken. */
function inFront({ selected }: HomeState): InFront {
  const item = selected?.kind === 'goal' ? null : selected;
  return {
    item,
    place: { screen: 'home', id: selected?.id ?? null, ...(item && { kind: item.kind }) },
  };
}
