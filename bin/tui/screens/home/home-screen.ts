import { hasOwnWay } from '../../../../learner/index.ts';
import { findEnding } from '../../../built/built.ts';
import { searchKeymap } from '../../input/search-keys.ts';
import { nextItem, type ScreenContext } from '../../session/world.ts';
import type { ForegroundOptions, Screen } from '../screen.ts';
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
    search: searchKeymap(actAtHome, ({ search }) => search?.query),
  },
  mode: ({ search }) => (search?.typing ? 'search' : 'home'),
  keyContext: homeFacts,
  reducers: {
    resized: (state, _, context) => showSelection(state, context),
    'progress-changed': followProgress,
  },
  foreground: inFront,
  view: homePicture,
  mouse: homeMouse,
};

function homeFacts(state: HomeState, context: ScreenContext): HomeFacts {
  const list = homeList(state, context);
  return {
    ...homeEdges(state, list),
    all: isAllShown(state, context),
    assigned: context.outline.assignment?.leads,
    hasEnd: findEnding(context.outline, context.progress) !== null,
    hasScene: sceneAtHome(state, context) !== undefined,
    atGoal: state.selected?.kind === 'goal',
    outermost: state.search === null,
    hasUnfinished:
      context.completed !== null || nextItem(context.outline, context.progress) !== undefined,
    matches: state.search ? matchesOf(state.search.query, list).length : null,
  };
}

/** On the core path or in an assignment, the progress has the learner's choice. So the map can grow by itself when the way is left or finished. */
function followProgress(state: HomeState, _: object, context: ScreenContext): HomeState {
  const isKept =
    state.all === context.progress.showsAll && hasOwnWay(context.outline, context.progress);
  return showSelection(isKept ? { ...state, all: null } : state, context);
}

/** A goal is kept without its kind, because older courses take a progress with another kind for broken. */
function inFront({ selected }: HomeState): ForegroundOptions {
  const item = selected?.kind === 'goal' ? null : selected;
  return {
    item,
    place: { screen: 'home', id: selected?.id ?? null, ...(item && { kind: item.kind }) },
  };
}
