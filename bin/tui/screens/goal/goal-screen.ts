import { span } from '../../../../text/index.ts';
import { edges } from '../../text/page.ts';
import type { Screen } from '../screen.ts';
import { type GoalFacts, goalKeys } from './goal-keys.ts';
import { drawGoal, goalPage } from './goal-page.ts';
import { type GoalState, goalAfter, goalFacts, seenHints } from './goal-state.ts';
import { words } from './wording.ts';

/** A goal: its task, its hints, what is still missing on the cluster, and at last what happened. */
export const goalScreen: Screen<GoalState, GoalFacts> = {
  kind: 'goal',
  modes: { goal: { title: 'Goal', keys: goalKeys } },
  mode: () => 'goal',
  facts: (state, world) => ({
    ...edges(goalPage(state, world), state.top),
    standing: state.standing,
    hasHint: seenHints(state, world.progress).length < state.goal.hints.length,
    hasNext: goalAfter(state.goal, world) !== undefined,
    hasPanes: world.hasPanes,
  }),
  isAbout: ({ goal }, action) => action.type !== 'goal-seen' || action.goal === goal.name,
  hear: {
    'goal-seen': (state, { standing, news }) => ({
      ...state,
      standing,
      news,
      top: standing === state.standing ? state.top : 0,
    }),
    'cluster-seen': (state, { view }) => ({ ...state, view }),
    'cluster-absent': (state) => ({ ...state, view: null }),
  },
  inFront: ({ goal, standing }) => ({ live: true, goal, checks: standing !== 'reached' }),
  picture: {
    header: ({ goal }, { progress }) => [
      [span('Goals › ', 'muted'), span(goal.title, 'title')],
      [span(goalFacts(goal, progress), 'muted')],
    ],
    status: (state, world) =>
      edges(goalPage(state, world), state.top).atEnd ? [] : [span(words.more, 'muted')],
    body: drawGoal,
  },
};
