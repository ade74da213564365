import { msg } from '../../../../text/messages.ts';
import { moveIndex } from '../../components/list.ts';
import { appKeys, backKey, suspendKey, textInputQuitKey } from '../../input/app-keys.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { pagerKeys, resultListKeys } from '../../input/move-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { type Movement, moveTop, scrollEdges } from '../../text/page.ts';
import type { Screen } from '../screen.ts';
import { type ListView, listView, pushView, type TypesState } from './types-state.ts';
import { listedTypes, listRows, typePage, typesView } from './types-view.ts';

interface TypesKeyContext extends MoveKeyContext {
  /** Whether Enter has a type to open. */
  readonly canOpen: boolean;
}

type TypesKey = KeyBinding<TypesState, TypesKeyContext>;

const stepBackKey: TypesKey = {
  ...backKey,
  press: (state, context) => {
    const view = state.history.at(-1);
    if (!view) return backKey.press(state, context);
    return { state: { ...state, view, history: state.history.slice(0, -1) } };
  },
};

const listKeys: readonly TypesKey[] = [
  ...resultListKeys(move),
  {
    keys: ['enter'],
    description: msg('Show the declaration'),
    footer: { rank: 1, label: msg('key::open') },
    disabledReason: ({ canOpen }) => !canOpen && msg('The list is empty.'),
    press: drillDown,
  },
  stepBackKey,
  { ...textInputQuitKey, footer: { rank: 4, label: msg('key::quit') } },
  suspendKey,
];

const typeKeys: readonly TypesKey[] = [
  ...pagerKeys(move),
  {
    keys: ['enter'],
    description: msg('List the types this one uses'),
    footer: { rank: 1, label: msg('key::related types') },
    disabledReason: ({ canOpen }) => !canOpen && msg("This type doesn't use any other kit types."),
    press: drillDown,
  },
  {
    keys: ['/'],
    description: msg('Search the whole kit'),
    footer: { rank: 3, label: msg('key::search') },
    press: (state) => ({ state: pushView(state, listView(null)) }),
  },
  stepBackKey,
  ...appKeys,
];

/**
 * Browses the types of the kit (the library that exercises import), for learners whose editor
 * doesn't show them. The screen alternates between a searchable list and one type's declaration.
 * Enter drills down and pushes the current view onto `history`, and Esc pops it.
 */
export const typesScreen: Screen<TypesState, TypesKeyContext> = {
  kind: 'types',
  modes: {
    'types-list': {
      title: msg('Kit types'),
      keys: listKeys,
      onTextInput: (state, _, edit) => {
        const view = state.view as ListView;
        return { state: { ...state, view: { ...view, query: edit(view.query), selected: 0 } } };
      },
    },
    'types-type': { title: msg('Type details'), keys: typeKeys },
  },
  mode: ({ view }) => `types-${view.kind}`,
  keyContext: getTypesKeyContext,
  view: typesView,
  mouse: {
    onClick: {
      row: (state, _, index) => ({
        state: { ...state, view: { ...(state.view as ListView), selected: Number(index) } },
      }),
    },
  },
};

function getTypesKeyContext(state: TypesState, context: ScreenContext): TypesKeyContext {
  const { view } = state;
  if (view.kind === 'type') {
    const { uses } = context.kitTypes().get(view.name)!;
    return { ...scrollEdges(typePage(view, context), view.top), canOpen: uses.length > 0 };
  }
  const { length } = listedTypes(state, view, context);
  return { atTop: view.selected === 0, atEnd: view.selected >= length - 1, canOpen: length > 0 };
}

function move(state: TypesState, context: ScreenContext, to: Movement): Outcome<TypesState> {
  const { view } = state;
  if (view.kind === 'type') {
    const top = moveTop(to, view.top, typePage(view, context));
    return { state: { ...state, view: { ...view, top } } };
  }
  const list = { length: listedTypes(state, view, context).length, height: listRows(context) };
  return { state: { ...state, view: { ...view, selected: moveIndex(to, view.selected, list) } } };
}

/** From a list, opens the selected type. From a type, lists the types that it uses. */
function drillDown(state: TypesState, context: ScreenContext): Outcome<TypesState> {
  const { view } = state;
  if (view.kind === 'type') return { state: pushView(state, listView(view.name)) };
  const { name } = listedTypes(state, view, context)[view.selected]!;
  return { state: pushView(state, { kind: 'type', name, top: 0 }) };
}
