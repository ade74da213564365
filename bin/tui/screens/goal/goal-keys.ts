import { appKeys, backKey } from '../../input/app-keys.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { pagerKeys } from '../../input/move-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/world.ts';
import { clampTop, moveTop } from '../../text/page.ts';
import { initialClusterState } from '../cluster/cluster-state.ts';
import { goalPage } from './goal-page.ts';
import {
  createGoalState,
  type GoalStanding,
  type GoalState,
  goalAfter,
  isSetUp,
  seenHints,
} from './goal-state.ts';
import { words } from './wording.ts';

/** What the keys of a goal look at. */
export interface GoalFacts extends MoveKeyContext {
  readonly standing: GoalStanding;
  readonly hasHint: boolean;
  readonly hasNext: boolean;
  readonly hasPanes: boolean;
}

export const goalKeys: readonly KeyBinding<GoalState, GoalFacts>[] = [
  {
    keys: ['enter'],
    description: "Set up the goal, or open the next one once you've reached it",
    footer: ({ standing }) => ({ rank: 1, label: standing === 'reached' ? 'next goal' : 'set up' }),
    disabledReason: ({ standing, hasNext }) => {
      if (standing === 'reached') return !hasNext && words.noNext;
      return standing === 'playing' ? words.isSetUp : standing !== 'absent' && words.isBusy;
    },
    press: (state, context) => (state.standing === 'reached' ? openNext : setUp)(state, context),
  },
  {
    keys: ['s'],
    description: 'Open a kubectl shell in this terminal (exit to return)',
    footer: ({ standing }) => (standing === 'playing' ? { rank: 1, label: 'shell' } : null),
    disabledReason: notSetUp,
    press: (state) => ({ state, effects: [{ effect: 'open-shell', goal: state.goal }] }),
  },
  {
    keys: ['t'],
    description: 'Open a kubectl shell in a new tmux pane',
    footer: ({ standing }) => (standing === 'playing' ? { rank: 5, label: 'pane' } : null),
    disabledReason: (facts) => notSetUp(facts) || (!facts.hasPanes && words.noTmux),
    press: (state) => ({ state, effects: [{ effect: 'open-pane' }] }),
  },
  {
    keys: ['h'],
    description: 'Show the next hint',
    footer: { rank: 2, label: 'hint' },
    disabledReason: (facts) =>
      notSetUp(facts) ||
      (facts.standing === 'reached' ? words.needsNoHint : !facts.hasHint && words.noHint),
    press: showHint,
  },
  {
    keys: ['K'],
    description: "Watch the goal's cluster",
    footer: { rank: 6, label: 'cluster' },
    disabledReason: notSetUp,
    press: (state) => {
      const { goal } = state;
      const screen = { ...initialClusterState, goal, namespace: goal.name };
      return { state, navigation: { to: 'screen', screen } };
    },
  },
  {
    keys: ['l'],
    description: "Open the goal's lesson",
    footer: ({ standing }) => ({ rank: standing === 'reached' ? 2 : 8, label: 'lesson' }),
    press: (state) => ({
      state,
      navigation: { to: 'item', item: { kind: 'lesson', id: state.goal.lesson } },
    }),
  },
  {
    keys: ['R'],
    description: 'Restart the goal from scratch',
    disabledReason: notSetUp,
    press: setUp,
  },
  {
    keys: ['x'],
    description: 'Leave the goal and delete its objects',
    footer: { rank: 3, label: 'remove' },
    disabledReason: notSetUp,
    press: (state) => ({
      state: { ...state, standing: 'leaving', news: null, top: 0 },
      effects: [{ effect: 'leave-goal', goal: state.goal }],
    }),
  },
  ...pagerKeys((state: GoalState, context, to) => {
    const page = goalPage(state, context);
    return { state: { ...state, top: moveTop(to, clampTop(state.top, page), page) } };
  }),
  {
    ...backKey,
    press: (state) => ({
      state,
      navigation: { to: 'back' },
      ...((isSetUp(state) || state.standing === 'setting-up') && { message: words.stays }),
    }),
  },
  ...appKeys,
];

function notSetUp(facts: GoalFacts): DisabledReason {
  return facts.standing === 'absent' ? words.notSetUp : !isSetUp(facts) && words.isBusy;
}

function setUp(state: GoalState): Outcome<GoalState> {
  return {
    state: { ...state, standing: 'setting-up', news: null, hints: 0, top: 0 },
    effects: [{ effect: 'set-up-goal', goal: state.goal }],
  };
}

function openNext(state: GoalState, context: ScreenContext): Outcome<GoalState> {
  return {
    state,
    navigation: { to: 'screen', screen: createGoalState(goalAfter(state.goal, context)!) },
  };
}

/** The hint will begin behind the last line of the page, and the page scrolls there. */
function showHint(state: GoalState, context: ScreenContext): Outcome<GoalState> {
  const { goal } = state;
  const hints = seenHints(state, context.progress).length + 1;
  return {
    state: { ...state, hints, top: goalPage(state, context).lines.length + 1 },
    effects: [{ effect: 'keep-goal-hint', goal: goal.name, hints }],
  };
}
