import { fillBlock } from '../../../text/fill.ts';
import { indentLines, type Line, span } from '../../../text/line.ts';
import { parseMarkdown } from '../../../text/markdown/parse.ts';
import { typesetAll } from '../../../text/markdown/typeset.ts';
import { bodyRows } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { MoveFacts } from '../../input/key-facts.ts';
import { textKeys } from '../../input/move-keys.ts';
import type { World } from '../../session/world.ts';
import { clampTop, edges, moveTop, type Page, pageOf, visibleLines } from '../../text/page.ts';
import type { Screen } from '../screen.ts';
import { type GoalState, goalCommand, goalFacts } from './goal-state.ts';

/** The task of a goal, and the command that plays it. */
export const goalScreen: Screen<GoalState, MoveFacts> = {
  kind: 'goal',
  modes: {
    goal: {
      title: 'Goal',
      keys: [
        ...textKeys((state: GoalState, world, to) => ({
          state: { ...state, top: moveTop(to, state.top, goalPage(state, world)) },
        })),
        backKey,
        ...appKeys,
      ],
    },
  },
  mode: () => 'goal',
  facts: (state, world) => edges(goalPage(state, world), state.top),
  picture: {
    header: ({ goal }) => [[span('Goals › ', 'muted'), span(goal.title, 'title')], []],
    status: ({ goal }, { progress }) => [span(goalFacts(goal, progress), 'muted')],
    body: drawBody,
  },
};

function goalPage({ goal }: GoalState, world: World): Page {
  const text = [
    'To play this goal, type in a second terminal:',
    `\`\`\`sh\n${world.cd()}\n${goalCommand(goal)}\n\`\`\``,
    goal.task,
  ].join('\n\n');
  const width = Math.min(world.size.columns - 4, 88);
  return pageOf([typesetAll(parseMarkdown(text), { ...world, width })], bodyRows(world.size) - 1);
}

function drawBody(state: GoalState, world: World): Line[] {
  const page = goalPage(state, world);
  const lines = indentLines(visibleLines(page, clampTop(state.top, page)), '  ');
  return fillBlock([[], ...lines], world.size.columns, bodyRows(world.size));
}
