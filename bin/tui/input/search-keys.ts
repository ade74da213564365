import type { Outcome } from '../session/outcome.ts';
import type { World } from '../session/world.ts';
import type { SearchAction } from '../text/page-search.ts';
import { suspendKey, typedQuitKey } from './app-keys.ts';
import { nothingFound } from './block-reasons.ts';
import type { Key, KeyTable } from './key.ts';
import type { SearchFacts } from './key-facts.ts';

/** What a screen does with an action of its search. */
type Search<State> = (state: State, world: World, action: SearchAction) => Outcome<State>;

/** `/` begins a search. */
export function searchKey<State>(search: Search<State>): Key<State, object> {
  return {
    keys: ['/'],
    does: 'Search',
    footer: { rank: 8, word: 'search' },
    press: (state, world) => search(state, world, { type: 'start-search' }),
  };
}

/** n and N go from one place found to another. */
export function matchKeys<State>(search: Search<State>): Key<State, SearchFacts>[] {
  return [
    {
      keys: ['n'],
      does: 'Next match',
      blocked: nothingFound,
      press: (state, world) => search(state, world, { type: 'go-to-match', by: 1 }),
    },
    {
      keys: ['N'],
      does: 'Previous match',
      blocked: nothingFound,
      press: (state, world) => search(state, world, { type: 'go-to-match', by: -1 }),
    },
  ];
}

/** The keys while the words of a search are typed. */
export function searchTable<State>(
  search: Search<State>,
  wordsOf: (state: State) => string | undefined,
): KeyTable<State, object> {
  return {
    title: 'Search',
    keys: [
      {
        keys: ['enter'],
        does: 'Confirm the search (then n and N for more matches)',
        footer: { rank: 1, word: 'confirm' },
        press: (state, world) => search(state, world, { type: 'accept-search' }),
      },
      {
        keys: ['esc'],
        does: 'Back to where you started searching',
        footer: { rank: 1, word: 'cancel' },
        press: (state, world) => search(state, world, { type: 'cancel-search' }),
      },
      typedQuitKey,
      suspendKey,
    ],
    type: (state, world, change) =>
      search(state, world, { type: 'type-query', query: change(wordsOf(state) ?? '') }),
  };
}
