import { msg } from '../../../text/messages.ts';
import type { Outcome } from '../session/outcome.ts';
import type { ScreenContext } from '../session/screen-context.ts';
import type { SearchAction } from '../text/page-search.ts';
import { suspendKey, textInputQuitKey } from './app-keys.ts';
import { ifNoMatches } from './disabled-reasons.ts';
import type { KeyBinding, Keymap } from './key-binding.ts';
import type { SearchKeyContext } from './key-context.ts';

/** A screen's handler for search actions. */
type SearchHandler<State> = (
  state: State,
  context: ScreenContext,
  action: SearchAction,
) => Outcome<State>;

/** Binds `/` to start a search. */
export function searchKey<State>(search: SearchHandler<State>): KeyBinding<State, object> {
  return {
    keys: ['/'],
    description: msg('Search'),
    footer: { rank: 8, label: msg('key::search') },
    press: (state, context) => search(state, context, { type: 'start-search' }),
  };
}

/** Binds `n` and `N` to go to the next and previous match. */
export function matchKeys<State>(
  search: SearchHandler<State>,
): KeyBinding<State, SearchKeyContext>[] {
  return [
    {
      keys: ['n'],
      description: msg('Next match'),
      disabledReason: ifNoMatches,
      press: (state, context) => search(state, context, { type: 'go-to-match', by: 1 }),
    },
    {
      keys: ['N'],
      description: msg('Previous match'),
      disabledReason: ifNoMatches,
      press: (state, context) => search(state, context, { type: 'go-to-match', by: -1 }),
    },
  ];
}

/** Creates the keymap that is active while the user types a search query. */
export function searchKeymap<State>(
  search: SearchHandler<State>,
  getQuery: (state: State) => string | undefined,
): Keymap<State, object> {
  return {
    title: msg('Search'),
    keys: [
      {
        keys: ['enter'],
        description: msg('Confirm the search (then n and N for more matches)'),
        footer: { rank: 1, label: msg('key::confirm') },
        press: (state, context) => search(state, context, { type: 'accept-search' }),
      },
      {
        keys: ['esc'],
        description: msg('Back to where you started searching'),
        footer: { rank: 1, label: msg('key::cancel') },
        press: (state, context) => search(state, context, { type: 'cancel-search' }),
      },
      textInputQuitKey,
      suspendKey,
    ],
    onTextInput: (state, context, edit) =>
      search(state, context, { type: 'type-query', query: edit(getQuery(state) ?? '') }),
  };
}
