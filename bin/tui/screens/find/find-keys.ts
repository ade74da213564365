import { backKey, suspendKey, typedQuitKey } from '../../input/app-keys.ts';
import { isEnd, isTop } from '../../input/block-reasons.ts';
import type { Key, Reason } from '../../input/key.ts';
import type { MoveFacts, SearchFacts } from '../../input/key-facts.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { World } from '../../session/world.ts';
import type { Stride } from '../../text/page.ts';
import { type Found, findInTexts, wordsOf } from './find-in-texts.ts';
import { findLayout } from './find-layout.ts';
import { type FindState, moveInResults, openedFind } from './find-state.ts';

/** What the keys of the search look at. */
export interface FindFacts extends MoveFacts, SearchFacts {
  /** Does the selected result open something? */
  readonly opens: boolean;
}

const up = moveKey('up', ['up', 'ctrl+p'], 'Move up');

export const findKeys: readonly Key<FindState, FindFacts>[] = [
  {
    ...moveKey('down', ['down', 'ctrl+n'], 'Move down'),
    footer: { rank: 2, word: 'move' },
    twin: up,
  },
  up,
  moveKey('page-down', ['pagedown'], 'Page down'),
  moveKey('page-up', ['pageup'], 'Page up'),
  {
    keys: ['enter'],
    does: 'Open at the match',
    footer: { rank: 1, word: 'open' },
    blocked: (facts) =>
      nothingListed(facts) || (!facts.opens && "That's all the course says about it."),
    press: openSelected,
  },
  {
    keys: ['ctrl+u'],
    does: 'Clear the search',
    footer: { rank: 3, word: 'clear' },
    blocked: ({ matches }) => matches === null && "You haven't typed anything yet.",
    press: () => ({ state: openedFind }),
  },
  { ...backKey, footer: { rank: 0, word: 'back' } },
  { ...typedQuitKey, footer: { rank: 4, word: 'quit' } },
  suspendKey,
];

function moveKey(to: Stride, keys: readonly string[], does: string): Key<FindState, FindFacts> {
  const isAtEdge = to.endsWith('down') ? isEnd : isTop;
  return {
    keys,
    does,
    blocked: (facts) => nothingListed(facts) || isAtEdge(facts),
    press: (state, world) => {
      const list = { length: resultsOf(state, world).length, height: findLayout(world).results };
      return { state: moveInResults(state, to, list) };
    },
  };
}

function nothingListed({ matches }: FindFacts): Reason {
  if (matches === 0) return 'No matches.';
  return matches === null && 'Type something to search for first.';
}

function openSelected(state: FindState, world: World): Outcome<FindState> {
  const { opens, name, words } = resultsOf(state, world)[state.selected]!;
  const typed = words.length === wordsOf(state.query).length ? state.query : words.join(' ');
  return { state, go: { to: 'item', item: opens!, seek: name ?? typed } };
}

/** Everything that was found for the words so far. */
export function resultsOf({ query }: FindState, world: World): readonly Found[] {
  return findInTexts(world.texts(), query);
}
