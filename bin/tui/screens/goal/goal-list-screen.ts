import {
  fillBlock,
  fillLine,
  indentLines,
  type Line,
  meaning,
  pickable,
  span,
  spreadLine,
} from '../../../../text/index.ts';
import { bodyRows } from '../../components/layout.ts';
import { signOf } from '../../components/signs.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { MoveFacts } from '../../input/key-facts.ts';
import { listKeys } from '../../input/move-keys.ts';
import type { Goal } from '../../ports.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { World } from '../../session/world.ts';
import { type Movement, stepsBy } from '../../text/page.ts';
import type { Screen } from '../screen.ts';
import { createGoalState, type GoalListState, goalStanding, reachedCount } from './goal-state.ts';
import { words } from './wording.ts';

/** All goals, from easy to hard. The map has only the next ones. */
export const goalListScreen: Screen<GoalListState, MoveFacts> = {
  kind: 'goals',
  modes: {
    goals: {
      title: 'All goals',
      keys: [
        ...listKeys(move),
        {
          keys: ['enter'],
          does: 'Open the selected goal',
          footer: { rank: 1, word: 'open' },
          press: (state, { goals }) => ({
            state,
            go: { to: 'screen', screen: createGoalState(goals[state.at]!) },
          }),
        },
        backKey,
        ...appKeys,
      ],
    },
  },
  mode: () => 'goals',
  facts: ({ at }, { goals }) => ({ atTop: at === 0, atEnd: at === goals.length - 1 }),
  mouse: { picks: { row: (state, _, at) => ({ state: { ...state, at: Number(at) } }) } },
  picture: {
    header: (_, world) => [[span('Goals', 'title')], [span(reachedCount(world), 'muted')]],
    status: () => [span(words.about, 'muted')],
    body: drawList,
  },
};

function listHeight({ size }: World): number {
  return bodyRows(size) - 2;
}

function move(state: GoalListState, world: World, to: Movement): Outcome<GoalListState> {
  const last = world.goals.length - 1;
  const wanted =
    to === 'top' ? 0 : to === 'bottom' ? last : state.at + stepsBy(to, listHeight(world));
  return { state: { ...state, at: Math.max(0, Math.min(wanted, last)) } };
}

/** The rows around the selected one. */
function drawList({ at }: GoalListState, world: World): Line[] {
  const { goals, size } = world;
  const height = listHeight(world);
  const top = Math.max(0, Math.min(at - Math.floor(height / 2), goals.length - height));
  const rows = goals
    .slice(top, top + height)
    .map((goal, index) =>
      pickable(goalLine(goal, top + index === at, world), 'row', top + index, 'enter'),
    );
  return fillBlock([[], ...indentLines(rows, ' ')], size.columns, bodyRows(size));
}

function goalLine(goal: Goal, isSelected: boolean, { size, spoken, progress }: World): Line {
  const width = Math.min(size.columns - 2, 88);
  const standing = goalStanding(goal, progress);
  const mark = spoken ? span(`${standing}:`) : signOf(standing);
  const left = [span(isSelected ? '▸ ' : '  ', 'accent'), mark, span(` ${goal.title}`)];
  const row = spreadLine(
    left,
    [span(goal.kind === 'build' ? `build, ${goal.level}` : goal.level, 'muted')],
    width,
  );
  return isSelected ? meaning(fillLine(row, width), 'selected') : row;
}
