import { selectTopic } from '../../../../content/index.ts';
import {
  fitBlock,
  foldForSearch,
  indentLines,
  justifyLine,
  type Line,
  pickable,
  span,
} from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { difficultyLabel } from '../../components/item-labels.ts';
import { bodyRows } from '../../components/layout.ts';
import { listRow, moveIndex, topToCenter } from '../../components/list.ts';
import { searchLine } from '../../components/search-line.ts';
import { statusSymbol } from '../../components/symbols.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import { ifNoMatches } from '../../input/disabled-reasons.ts';
import type { MoveKeyContext, SearchKeyContext } from '../../input/key-context.ts';
import { listKeys } from '../../input/move-keys.ts';
import { matchKeys, searchKey, searchKeymap } from '../../input/search-keys.ts';
import type { Goal } from '../../ports.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { Movement } from '../../text/page.ts';
import type { SearchAction } from '../../text/page-search.ts';
import { acceptSearch, emptySearch } from '../../text/search.ts';
import type { Screen } from '../screen.ts';
import {
  createGoalState,
  formatReachedCount,
  type GoalListState,
  goalItemStatus,
} from './goal-state.ts';
import { onCallKey } from './on-call-key.ts';
import { messages } from './wording.ts';

const spokenStatuses = {
  open: msg('status::open'),
  started: msg('status::started'),
  done: msg('status::done'),
};

/** Lists all goals from easiest to hardest. The home screen only shows the next few. */
export const goalListScreen: Screen<
  GoalListState,
  MoveKeyContext & SearchKeyContext,
  'goals' | 'search'
> = {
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
          disabledReason: (keyContext) => keyContext.matches === 0 && ifNoMatches(keyContext),
          press: (state, context) => ({
            state,
            navigation: {
              to: 'screen',
              screen: createGoalState(listGoals(state, context)[state.selected]!),
            },
          }),
        },
        onCallKey(),
        { ...searchKey(search), footer: { rank: 2, label: msg('key::search') } },
        ...matchKeys(search),
        {
          ...backKey,
          press: (state, context) =>
            state.search
              ? search(state, context, { type: 'cancel-search' })
              : { state, navigation: { to: 'back' } },
        },
        ...appKeys,
      ],
    },
    search: searchKeymap(search, (state) => state.search?.query),
  },
  mode: (state) => (state.search?.typing ? 'search' : 'goals'),
  keyContext: (state, context) => {
    const { length } = listGoals(state, context);
    return {
      atTop: state.selected === 0,
      atEnd: state.selected >= length - 1,
      matches: state.search ? length : null,
    };
  },
  mouse: { onClick: { row: (state, _, at) => ({ state: { ...state, selected: Number(at) } }) } },
  view: {
    header: (_, context) => [
      [span(t('Goals'), 'title')],
      [span(formatReachedCount(context), 'muted')],
    ],
    status: statusLine,
    body: drawList,
  },
};

/** Returns the goals whose topic, title or name matches the search, or all if there is none. */
function listGoals({ search }: GoalListState, { goals }: ScreenContext): readonly Goal[] {
  const query = search?.query.trim() ?? '';
  const inTopic = selectTopic(goals, query);
  return goals.filter(
    (goal) =>
      inTopic.includes(goal) ||
      foldForSearch(`${goal.title} ${goal.name}`).includes(foldForSearch(query)),
  );
}

function search(
  state: GoalListState,
  context: ScreenContext,
  action: SearchAction,
): Outcome<GoalListState> {
  const listed = listGoals(state, context);
  if (action.type === 'type-query')
    return { state: { ...state, selected: 0, search: { ...emptySearch, query: action.query } } };
  if (action.type === 'go-to-match')
    return {
      state: { ...state, selected: (state.selected + action.by + listed.length) % listed.length },
    };
  if (action.type === 'accept-search')
    return { state: { ...state, search: acceptSearch(state.search ?? null) } };
  // All goals are listed again, so the selected one has a different index.
  const selected = Math.max(0, context.goals.indexOf(listed[state.selected]!));
  return {
    state: { ...state, selected, search: action.type === 'start-search' ? emptySearch : null },
  };
}

function statusLine(state: GoalListState, context: ScreenContext): Line {
  if (!state.search) return [span(t(messages.about), 'muted')];
  const { length } = listGoals(state, context);
  const tip = state.search.query ? '' : `  ${t('Type a topic, such as RBAC or DNS, or a title.')}`;
  return [...searchLine({ ...state.search, match: state.selected }, length), span(tip, 'muted')];
}

function listHeight({ size }: ScreenContext): number {
  return bodyRows(size) - 2;
}

function move(state: GoalListState, context: ScreenContext, to: Movement): Outcome<GoalListState> {
  const list = { length: listGoals(state, context).length, height: listHeight(context) };
  return { state: { ...state, selected: moveIndex(to, state.selected, list) } };
}

/** Renders the rows around the selection. */
function drawList(state: GoalListState, context: ScreenContext): Line[] {
  const { size } = context;
  const goals = listGoals(state, context);
  const firstOutage = goals.findIndex(({ kind }) => kind === 'outage');
  const heading: Line[] = [...(firstOutage > 0 ? [[]] : []), [span(t('Outages'), 'heading')]];
  const groups = goals.map((goal, index) => [
    ...(index === firstOutage ? heading : []),
    pickable(goalLine(goal, index === state.selected, context), 'row', index, 'enter'),
  ]);
  const lines = groups.flat();
  const selectedLine = groups.slice(0, state.selected + 1).flat().length - 1;
  const height = listHeight(context);
  const top = topToCenter(selectedLine, { length: lines.length, height });
  const rows = lines.slice(top, top + height);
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
  const level = difficultyLabel(goal.level);
  const note = goal.kind === 'build' ? t('build, {level}', { level }) : level;
  const row = justifyLine([marker, span(` ${goal.title}`)], [span(note, 'muted')], width - 2);
  return listRow(row, isSelected, width);
}
