import { appKeys, backKey, suspendKey, textInputQuitKey } from '../../input/app-keys.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { moveKey, pagerKeys } from '../../input/move-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/world.ts';
import { edges, type Movement, moveTop, type Stride, stepsBy } from '../../text/page.ts';
import type { Screen } from '../screen.ts';
import { listedTypes, listRows, typePage, typesPicture } from './types-picture.ts';
import { goOn, type ListView, listView, type TypesState } from './types-state.ts';

interface TypesFacts extends MoveKeyContext {
  /** Is there a type that Enter leads to? */
  readonly leadsOn: boolean;
}

type TypesKey = KeyBinding<TypesState, TypesFacts>;

const stepBackKey: TypesKey = {
  ...backKey,
  press: (state, context) => {
    const view = state.trail.at(-1);
    if (!view) return backKey.press(state, context);
    return { state: { ...state, view, trail: state.trail.slice(0, -1) } };
  },
};

const up = moveKey(move, 'up', ['up', 'ctrl+p'], 'Move up');

const listKeys: readonly TypesKey[] = [
  {
    ...moveKey(move, 'down', ['down', 'ctrl+n'], 'Move down'),
    footer: { rank: 2, label: 'move' },
    pairedWith: up,
  },
  up,
  moveKey(move, 'page-down', ['pagedown'], 'Page down'),
  moveKey(move, 'page-up', ['pageup'], 'Page up'),
  {
    keys: ['enter'],
    description: 'Show the declaration',
    footer: { rank: 1, label: 'open' },
    disabledReason: ({ leadsOn }) => !leadsOn && 'The list is empty.',
    press: follow,
  },
  stepBackKey,
  { ...textInputQuitKey, footer: { rank: 4, label: 'quit' } },
  suspendKey,
];

const typeKeys: readonly TypesKey[] = [
  ...pagerKeys(move),
  {
    keys: ['enter'],
    description: 'List the types this one uses',
    footer: { rank: 1, label: 'related types' },
    disabledReason: ({ leadsOn }) => !leadsOn && "This type doesn't use any other kit types.",
    press: follow,
  },
  {
    keys: ['/'],
    description: 'Search the whole kit',
    footer: { rank: 3, label: 'search' },
    press: (state) => ({ state: goOn(state, listView(null)) }),
  },
  stepBackKey,
  ...appKeys,
];

/** The kit's types, for people whose editor does not show them. */
export const typesScreen: Screen<TypesState, TypesFacts> = {
  kind: 'types',
  modes: {
    'types-list': {
      title: 'Kit types',
      keys: listKeys,
      onTextInput: (state, _, change) => {
        const view = state.view as ListView;
        return { state: { ...state, view: { ...view, query: change(view.query), selected: 0 } } };
      },
    },
    'types-type': { title: 'Type details', keys: typeKeys },
  },
  mode: ({ view }) => `types-${view.shows}`,
  keyContext: typesFacts,
  view: typesPicture,
  mouse: {
    onClick: {
      row: (state, _, at) => ({
        state: { ...state, view: { ...(state.view as ListView), selected: Number(at) } },
      }),
    },
  },
};

function typesFacts(state: TypesState, context: ScreenContext): TypesFacts {
  const { view } = state;
  if (view.shows === 'type') {
    const { uses } = context.kitTypes().get(view.name)!;
    return { ...edges(typePage(view, context), view.top), leadsOn: uses.length > 0 };
  }
  const { length } = listedTypes(state, view, context);
  return { atTop: view.selected === 0, atEnd: view.selected >= length - 1, leadsOn: length > 0 };
}

function move(state: TypesState, context: ScreenContext, to: Movement): Outcome<TypesState> {
  const { view } = state;
  if (view.shows === 'type') {
    const top = moveTop(to, view.top, typePage(view, context));
    return { state: { ...state, view: { ...view, top } } };
  }
  const last = listedTypes(state, view, context).length - 1;
  const wanted = view.selected + stepsBy(to as Stride, listRows(context));
  return { state: { ...state, view: { ...view, selected: Math.max(0, Math.min(wanted, last)) } } };
}

/** From a list to the selected type, and from a type to the list of those that it names. */
function follow(state: TypesState, context: ScreenContext): Outcome<TypesState> {
  const { view } = state;
  if (view.shows === 'type') return { state: goOn(state, listView(view.name)) };
  const { name } = listedTypes(state, view, context)[view.selected]!;
  return { state: goOn(state, { shows: 'type', name, top: 0 }) };
}
