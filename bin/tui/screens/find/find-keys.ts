import { backKey, suspendKey, textInputQuitKey } from '../../input/app-keys.ts';
import { ifAtEnd, ifAtTop } from '../../input/disabled-reasons.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import type { MoveKeyContext, SearchKeyContext } from '../../input/key-context.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/world.ts';
import type { Stride } from '../../text/page.ts';
import { type Found, findInTexts, wordsOf } from './find-in-texts.ts';
import { findLayout } from './find-layout.ts';
import { type FindState, moveInResults, openedFind } from './find-state.ts';

/** What the keys of the search look at. */
export interface FindFacts extends MoveKeyContext, SearchKeyContext {
  /** Does the selected result open something? */
  readonly opens: boolean;
}

const up = moveKey('up', ['up', 'ctrl+p'], 'Move up');

export const findKeys: readonly KeyBinding<FindState, FindFacts>[] = [
  {
    ...moveKey('down', ['down', 'ctrl+n'], 'Move down'),
    footer: { rank: 2, label: 'move' },
    pairedWith: up,
  },
  up,
  moveKey('page-down', ['pagedown'], 'Page down'),
  moveKey('page-up', ['pageup'], 'Page up'),
  {
    keys: ['enter'],
    description: 'Open at the match',
    footer: { rank: 1, label: 'open' },
    disabledReason: (facts) =>
      nothingListed(facts) || (!facts.opens && "That's all the course says about it."),
    press: openSelected,
  },
  {
    keys: ['ctrl+u'],
    description: 'Clear the search',
    footer: { rank: 3, label: 'clear' },
    disabledReason: ({ matches }) => matches === null && "You haven't typed anything yet.",
    press: () => ({ state: openedFind }),
  },
  { ...backKey, footer: { rank: 0, label: 'back' } },
  { ...textInputQuitKey, footer: { rank: 4, label: 'quit' } },
  suspendKey,
];

function moveKey(
  to: Stride,
  keys: readonly string[],
  description: string,
): KeyBinding<FindState, FindFacts> {
  const isAtEdge = to.endsWith('down') ? ifAtEnd : ifAtTop;
  return {
    keys,
    description,
    disabledReason: (facts) => nothingListed(facts) || isAtEdge(facts),
    press: (state, context) => {
      const list = {
        length: resultsOf(state, context).length,
        height: findLayout(context).results,
      };
      return { state: moveInResults(state, to, list) };
    },
  };
}

function nothingListed({ matches }: FindFacts): DisabledReason {
  if (matches === 0) return 'No matches.';
  return matches === null && 'Type something to search for first.';
}

function openSelected(state: FindState, context: ScreenContext): Outcome<FindState> {
  const { opens, name, words } = resultsOf(state, context)[state.selected]!;
  const typed = words.length === wordsOf(state.query).length ? state.query : words.join(' ');
  return { state, navigation: { to: 'item', item: opens!, seek: name ?? typed } };
}

/** Everything that was found for the words so far. */
export function resultsOf({ query }: FindState, context: ScreenContext): readonly Found[] {
  return findInTexts(context.texts(), query);
}
