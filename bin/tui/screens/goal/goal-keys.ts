import { appKeys, backKey } from '../../input/app-keys.ts';
import type { Key, Reason } from '../../input/key.ts';
import type { MoveFacts } from '../../input/key-facts.ts';
import { textKeys } from '../../input/move-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { World } from '../../session/world.ts';
import { clampTop, moveTop } from '../../text/page.ts';
import { openedCluster } from '../cluster/cluster-state.ts';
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
export interface GoalFacts extends MoveFacts {
  readonly standing: GoalStanding;
  readonly hasHint: boolean;
  readonly hasNext: boolean;
  readonly hasPanes: boolean;
}

export const goalKeys: readonly Key<GoalState, GoalFacts>[] = [
  {
    keys: ['enter'],
    does: "Set up the goal, or open the next one once you've reached it",
    footer: ({ standing }) => ({ rank: 1, word: standing === 'reached' ? 'next goal' : 'set up' }),
    blocked: ({ standing, hasNext }) => {
      if (standing === 'reached') return !hasNext && words.noNext;
      return standing === 'playing' ? words.isSetUp : standing !== 'absent' && words.isBusy;
    },
    press: (state, world) => (state.standing === 'reached' ? openNext : setUp)(state, world),
  },
  {
    keys: ['s'],
    does: 'Open a kubectl shell in this terminal (exit to return)',
    footer: ({ standing }) => (standing === 'playing' ? { rank: 1, word: 'shell' } : null),
    blocked: notSetUp,
    press: (state) => ({ state, effects: [{ effect: 'open-shell', goal: state.goal }] }),
  },
  {
    keys: ['t'],
    does: 'Open a kubectl shell in a new tmux pane',
    footer: ({ standing }) => (standing === 'playing' ? { rank: 5, word: 'pane' } : null),
    blocked: (facts) => notSetUp(facts) || (!facts.hasPanes && words.noTmux),
    press: (state) => ({ state, effects: [{ effect: 'open-pane' }] }),
  },
  {
    keys: ['h'],
    does: 'Show the next hint',
    footer: { rank: 2, word: 'hint' },
    blocked: (facts) =>
      notSetUp(facts) ||
      (facts.standing === 'reached' ? words.needsNoHint : !facts.hasHint && words.noHint),
    press: showHint,
  },
  {
    keys: ['K'],
    does: "Watch the goal's cluster",
    footer: { rank: 6, word: 'cluster' },
    blocked: notSetUp,
    press: (state) => {
      const { goal } = state;
      const screen = { ...openedCluster, goal, namespace: goal.name };
      return { state, go: { to: 'screen', screen } };
    },
  },
  {
    keys: ['l'],
    does: "Open the goal's lesson",
    footer: ({ standing }) => ({ rank: standing === 'reached' ? 2 : 8, word: 'lesson' }),
    press: (state) => ({
      state,
      go: { to: 'item', item: { kind: 'lesson', id: state.goal.lesson } },
    }),
  },
  { keys: ['R'], does: 'Restart the goal from scratch', blocked: notSetUp, press: setUp },
  {
    keys: ['x'],
    does: 'Leave the goal and delete its objects',
    footer: { rank: 3, word: 'remove' },
    blocked: notSetUp,
    press: (state) => ({
      state: { ...state, standing: 'leaving', news: null, top: 0 },
      effects: [{ effect: 'leave-goal', goal: state.goal }],
    }),
  },
  ...textKeys((state: GoalState, world, to) => {
    const page = goalPage(state, world);
    return { state: { ...state, top: moveTop(to, clampTop(state.top, page), page) } };
  }),
  {
    ...backKey,
    press: (state) => ({
      state,
      go: { to: 'back' },
      ...((isSetUp(state) || state.standing === 'setting-up') && { says: words.stays }),
    }),
  },
  ...appKeys,
];

function notSetUp(facts: GoalFacts): Reason {
  return facts.standing === 'absent' ? words.notSetUp : !isSetUp(facts) && words.isBusy;
}

function setUp(state: GoalState): Outcome<GoalState> {
  return {
    state: { ...state, standing: 'setting-up', news: null, hints: 0, top: 0 },
    effects: [{ effect: 'set-up-goal', goal: state.goal }],
  };
}

function openNext(state: GoalState, world: World): Outcome<GoalState> {
  return { state, go: { to: 'screen', screen: createGoalState(goalAfter(state.goal, world)!) } };
}

/** The hint will begin behind the last line of the page, and the page scrolls there. */
function showHint(state: GoalState, world: World): Outcome<GoalState> {
  const { goal } = state;
  const hints = seenHints(state, world.progress).length + 1;
  return {
    state: { ...state, hints, top: goalPage(state, world).lines.length + 1 },
    effects: [{ effect: 'keep-goal-hint', goal: goal.name, hints }],
  };
}
