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
  keyContext: (state, context) => ({
    ...edges(goalPage(state, context), state.top),
    standing: state.standing,
    hasHint: seenHints(state, context.progress).length < state.goal.hints.length,
    hasNext: goalAfter(state.goal, context) !== undefined,
    hasPanes: context.hasPanes,
  }),
  acceptsAction: ({ goal }, action) => action.type !== 'goal-seen' || action.goal === goal.name,
  reducers: {
    'goal-seen': (state, { standing, news }) => ({
      ...state,
      standing,
      news,
      top: standing === state.standing ? state.top : 0,
    }),
    'cluster-seen': (state, { view }) => ({ ...state, view }),
    'cluster-absent': (state) => ({ ...state, view: null }),
  },
  foreground: ({ goal, standing }) => ({
    showsLiveCluster: true,
    goal,
    checksGoal: standing !== 'reached',
  }),
  view: {
    header: ({ goal }, { progress }) => [
      [span('Goals › ', 'muted'), span(goal.title, 'title')],
      [span(goalFacts(goal, progress), 'muted')],
    ],
    status: (state, context) =>
      edges(goalPage(state, context), state.top).atEnd ? [] : [span(words.more, 'muted')],
    body: drawGoal,
  },
};
