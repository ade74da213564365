import { appKeys, backKey, languageKey } from '../../input/app-keys.ts';
import { nothingNext } from '../../input/block-reasons.ts';
import type { Key } from '../../input/key.ts';
import type { GoOnFacts, MoveFacts, SearchFacts } from '../../input/key-facts.ts';
import { listKeys } from '../../input/move-keys.ts';
import { matchKeys, searchKey } from '../../input/search-keys.ts';
import { clusterKey, findKey, storyKey } from '../../input/way-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import { componentOf, nextItem, type World } from '../../session/world.ts';
import { createGoalState, firstOpenAt, type GoalListState } from '../goal/goal-state.ts';
import { showCompleted } from '../part/completed.ts';
import { createPartState } from '../part/part-state.ts';
import { createSceneState } from '../scene/scene-state.ts';
import { selectedEntry } from './home-list.ts';
import type { HomeState } from './home-state.ts';
import { actAtHome, sceneAtHome, switchList } from './home-ways.ts';

/** What the keys of home look at. */
export interface HomeFacts extends MoveFacts, SearchFacts, GoOnFacts {
  /** Is there no search that Esc could end? */
  readonly outermost: boolean;
  /** Is the whole course shown? */
  readonly all: boolean;
  /** Does an assignment take the place of the core path? */
  readonly assigned?: boolean;
  /** Has the learner reached the end of a way? */
  readonly hasEnd: boolean;
  /** Is there a scene that `w` plays? */
  readonly hasScene?: boolean;
  /** Is a goal selected? */
  readonly atGoal: boolean;
  /** Is the first or the last part of the cluster selected? */
  readonly firstPart: boolean;
  readonly lastPart: boolean;
}

const previousPart: Key<HomeState, HomeFacts> = {
  keys: ['left', 'h', 'shift+tab'],
  does: 'Previous component',
  blocked: ({ firstPart }) => firstPart && 'This is the first component.',
  isObvious: true,
  press: (state, world) => actAtHome(state, world, { type: 'go-to-part', by: -1 }),
};

const nextPart: Key<HomeState, HomeFacts> = {
  keys: ['right', 'l', 'tab'],
  does: 'Next component',
  footer: { rank: 6, word: 'component' },
  twin: previousPart,
  blocked: ({ lastPart }) => lastPart && 'This is the last component.',
  isObvious: true,
  press: (state, world) => actAtHome(state, world, { type: 'go-to-part', by: 1 }),
};

export const homeKeys: readonly Key<HomeState, HomeFacts>[] = [
  ...listKeys((state: HomeState, world, to) => actAtHome(state, world, { type: 'move', to })),
  {
    keys: ['enter'],
    does: 'Open the selected lesson, exercise or goal',
    footer: { rank: 1, word: 'open' },
    press: openSelected,
  },
  {
    keys: ['c', ']'],
    does: 'Continue with the next lesson or exercise',
    footer: { rank: 2, word: 'continue' },
    blocked: nothingNext,
    press: (state, world) => {
      const end = showCompleted(state, world);
      if (end) return end;
      const item = nextItem(world.outline, world.progress)!;
      return { state, go: { to: 'item', item } };
    },
  },
  {
    keys: ['w'],
    does: 'Watch your code from a passed exercise in action',
    footer: ({ hasScene }) => (hasScene ? { rank: 3, word: 'watch' } : null),
    blocked: ({ hasScene }) => !hasScene && "Select a ★ exercise that you've passed.",
    press: (state, world) => {
      const screen = createSceneState(sceneAtHome(state, world)!.id, world);
      return { state, go: { to: 'screen', screen } };
    },
  },
  {
    keys: ['a'],
    does: 'Switch between the core path and the full course with its goals',
    footer: ({ all, hasEnd, assigned }) => ({
      rank: hasEnd ? 4 : 2,
      word: all ? (assigned ? 'assignment' : 'core path') : 'show all',
    }),
    press: switchList,
  },
  {
    keys: ['i'],
    does: "Show what you've built of this component",
    press: (state, world) => {
      const item = selectedEntry(state, world);
      return showPart(
        state,
        item && item.kind !== 'goal' ? componentOf(world.outline, item)?.id : null,
      );
    },
  },
  {
    keys: ['I'],
    does: "Show what you've built of the whole cluster",
    footer: ({ hasEnd }) => (hasEnd ? { rank: 2, word: 'built' } : null),
    press: (state) => showPart(state),
  },
  {
    keys: ['r'],
    does: 'List all goals (broken clusters to fix)',
    footer: ({ atGoal }) => (atGoal ? { rank: 2, word: 'all goals' } : null),
    press: (state, world) => {
      const screen: GoalListState = { kind: 'goals', at: firstOpenAt(world) };
      return { state, go: { to: 'screen', screen } };
    },
  },
  storyKey,
  clusterKey(8),
  nextPart,
  previousPart,
  searchKey(actAtHome),
  findKey(7),
  ...matchKeys(actAtHome),
  languageKey,
  {
    ...backKey,
    blocked: ({ outermost }) => outermost && 'This is the home screen. Press q to quit.',
    press: (state, world) => actAtHome(state, world, { type: 'forget-search' }),
  },
  ...appKeys,
];

function openSelected(state: HomeState, world: World): Outcome<HomeState> {
  const item = selectedEntry(state, world);
  if (item?.kind === 'goal')
    return { state, go: { to: 'screen', screen: createGoalState(item.goal) } };
  return item ? { state, go: { to: 'item', item } } : { state };
}

function showPart(state: HomeState, component: string | null = null): Outcome<HomeState> {
  return { state, go: { to: 'screen', screen: createPartState(component) } };
}
