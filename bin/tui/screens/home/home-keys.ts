import { appKeys, backKey, languageKey } from '../../input/app-keys.ts';
import { ifAllFinished } from '../../input/disabled-reasons.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import type {
  ContinueKeyContext,
  MoveKeyContext,
  SearchKeyContext,
} from '../../input/key-context.ts';
import { listKeys } from '../../input/move-keys.ts';
import { clusterKey, findKey, storyKey } from '../../input/navigation-keys.ts';
import { matchKeys, searchKey } from '../../input/search-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import { componentOf, nextItem, type ScreenContext } from '../../session/world.ts';
import { createGoalState, firstUnreachedIndex, type GoalListState } from '../goal/goal-state.ts';
import { showCompleted } from '../part/completed.ts';
import { createPartState } from '../part/part-state.ts';
import { createSceneState } from '../scene/scene-state.ts';
import { selectedEntry } from './home-list.ts';
import type { HomeState } from './home-state.ts';
import { actAtHome, sceneAtHome, switchList } from './home-ways.ts';

/** What the keys of home look at. */
export interface HomeFacts extends MoveKeyContext, SearchKeyContext, ContinueKeyContext {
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

const previousPart: KeyBinding<HomeState, HomeFacts> = {
  keys: ['left', 'h', 'shift+tab'],
  description: 'Previous component',
  disabledReason: ({ firstPart }) => firstPart && 'This is the first component.',
  isMovement: true,
  press: (state, context) => actAtHome(state, context, { type: 'go-to-part', by: -1 }),
};

const nextPart: KeyBinding<HomeState, HomeFacts> = {
  keys: ['right', 'l', 'tab'],
  description: 'Next component',
  footer: { rank: 6, label: 'component' },
  pairedWith: previousPart,
  disabledReason: ({ lastPart }) => lastPart && 'This is the last component.',
  isMovement: true,
  press: (state, context) => actAtHome(state, context, { type: 'go-to-part', by: 1 }),
};

export const homeKeys: readonly KeyBinding<HomeState, HomeFacts>[] = [
  ...listKeys((state: HomeState, context, to) => actAtHome(state, context, { type: 'move', to })),
  {
    keys: ['enter'],
    description: 'Open the selected lesson, exercise or goal',
    footer: { rank: 1, label: 'open' },
    press: openSelected,
  },
  {
    keys: ['c', ']'],
    description: 'Continue with the next lesson or exercise',
    footer: { rank: 2, label: 'continue' },
    disabledReason: ifAllFinished,
    press: (state, context) => {
      const end = showCompleted(state, context);
      if (end) return end;
      const item = nextItem(context.outline, context.progress)!;
      return { state, navigation: { to: 'item', item } };
    },
  },
  {
    keys: ['w'],
    description: 'Watch your code from a passed exercise in action',
    footer: ({ hasScene }) => (hasScene ? { rank: 3, label: 'watch' } : null),
    disabledReason: ({ hasScene }) => !hasScene && "Select a ★ exercise that you've passed.",
    press: (state, context) => {
      const screen = createSceneState(sceneAtHome(state, context)!.id, context);
      return { state, navigation: { to: 'screen', screen } };
    },
  },
  {
    keys: ['a'],
    description: 'Switch between the core path and the full course with its goals',
    footer: ({ all, hasEnd, assigned }) => ({
      rank: hasEnd ? 4 : 2,
      label: all ? (assigned ? 'assignment' : 'core path') : 'show all',
    }),
    press: switchList,
  },
  {
    keys: ['i'],
    description: "Show what you've built of this component",
    press: (state, context) => {
      const item = selectedEntry(state, context);
      return showPart(
        state,
        item && item.kind !== 'goal' ? componentOf(context.outline, item)?.id : null,
      );
    },
  },
  {
    keys: ['I'],
    description: "Show what you've built of the whole cluster",
    footer: ({ hasEnd }) => (hasEnd ? { rank: 2, label: 'built' } : null),
    press: (state) => showPart(state),
  },
  {
    keys: ['r'],
    description: 'List all goals (broken clusters to fix)',
    footer: ({ atGoal }) => (atGoal ? { rank: 2, label: 'all goals' } : null),
    press: (state, context) => {
      const screen: GoalListState = { kind: 'goals', selected: firstUnreachedIndex(context) };
      return { state, navigation: { to: 'screen', screen } };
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
    disabledReason: ({ outermost }) => outermost && 'This is the home screen. Press q to quit.',
    press: (state, context) => actAtHome(state, context, { type: 'forget-search' }),
  },
  ...appKeys,
];

function openSelected(state: HomeState, context: ScreenContext): Outcome<HomeState> {
  const item = selectedEntry(state, context);
  if (item?.kind === 'goal')
    return { state, navigation: { to: 'screen', screen: createGoalState(item.goal) } };
  return item ? { state, navigation: { to: 'item', item } } : { state };
}

function showPart(state: HomeState, component: string | null = null): Outcome<HomeState> {
  return { state, navigation: { to: 'screen', screen: createPartState(component) } };
}
