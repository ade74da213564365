import {
  fitBlock,
  fitLine,
  indentLines,
  justifyLine,
  type Line,
  pickable,
  span,
  withStyle,
} from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { difficultyLabel } from '../../components/item-labels.ts';
import { bodyRows } from '../../components/layout.ts';
import { statusSymbol } from '../../components/symbols.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { listKeys } from '../../input/move-keys.ts';
import type { Goal } from '../../ports.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { type Movement, movementDelta } from '../../text/page.ts';
import type { Screen } from '../screen.ts';
import {
  createGoalState,
  formatReachedCount,
  type GoalListState,
  goalItemStatus,
} from './goal-state.ts';
import { messages } from './wording.ts';

const spokenStatuses = {
  open: msg('status::open'),
  started: msg('status::started'),
  done: msg('status::done'),
};

/** Lists all goals from easiest to hardest. The home screen only shows the next few. */
export const goalListScreen: Screen<GoalListState, MoveKeyContext> = {
  kind: 'goals',
  modes: {
    goals: {
      title: msg('All goals'),
      keys: [
        ...listKeys(move),
        {
          keys: ['enter'],
          description: msg('Open the selected goal'),
          footer: { rank: 1, label: msg('key::open') },
          press: (state, { goals }) => ({
            state,
            navigation: { to: 'screen', screen: createGoalState(goals[state.selected]!) },
          }),
        },
        backKey,
        ...appKeys,
      ],
    },
  },
  mode: () => 'goals',
  keyContext: ({ selected }, { goals }) => ({
    atTop: selected === 0,
    atEnd: selected === goals.length - 1,
  }),
  mouse: { onClick: { row: (state, _, at) => ({ state: { ...state, selected: Number(at) } }) } },
  view: {
    header: (_, context) => [
      [span(t('Goals'), 'title')],
      [span(formatReachedCount(context), 'muted')],
    ],
    status: () => [span(t(messages.about), 'muted')],
    body: drawList,
  },
};

function listHeight({ size }: ScreenContext): number {
  return bodyRows(size) - 2;
}

function move(state: GoalListState, context: ScreenContext, to: Movement): Outcome<GoalListState> {
  const last = context.goals.length - 1;
  const target =
    to === 'top'
      ? 0
      : to === 'bottom'
        ? last
        : state.selected + movementDelta(to, listHeight(context));
  return { state: { ...state, selected: Math.max(0, Math.min(target, last)) } };
}

/** Renders the rows around the selection. */
function drawList({ selected }: GoalListState, context: ScreenContext): Line[] {
  const { goals, size } = context;
  const height = listHeight(context);
  const top = Math.max(0, Math.min(selected - Math.floor(height / 2), goals.length - height));
  const rows = goals
    .slice(top, top + height)
    .map((goal, index) =>
      pickable(goalLine(goal, top + index === selected, context), 'row', top + index, 'enter'),
    );
  return fitBlock([[], ...indentLines(rows, ' ')], size.columns, bodyRows(size));
}

function goalLine(
  goal: Goal,
  isSelected: boolean,
  { size, screenReader, progress }: ScreenContext,
): Line {
  const width = Math.min(size.columns - 2, 88);
  const status = goalItemStatus(goal, progress);
  const marker = screenReader ? span(`${t(spokenStatuses[status])}:`) : statusSymbol(status);
  const left = [span(isSelected ? '▸ ' : '  ', 'accent'), marker, span(` ${goal.title}`)];
  const level = difficultyLabel(goal.level);
  const row = justifyLine(
    left,
    [span(goal.kind === 'build' ? t('build, {level}', { level }) : level, 'muted')],
    width,
  );
  return isSelected ? withStyle(fitLine(row, width), 'selected') : row;
}
