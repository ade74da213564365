import { type SearchResult, searchDocuments } from '../../../../presenter/index.ts';
import { foldForSearch } from '../../../../text/index.ts';
import { msg } from '../../../../text/messages.ts';
import { backKey, suspendKey, textInputQuitKey } from '../../input/app-keys.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import type { MoveKeyContext, SearchKeyContext } from '../../input/key-context.ts';
import { resultListKeys } from '../../input/move-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { Movement } from '../../text/page.ts';
import { findLayout } from './find-layout.ts';
import { type FindState, initialFindState, moveInResults } from './find-state.ts';

/** The values that the find screen's key bindings depend on. */
export interface FindKeyContext extends MoveKeyContext, SearchKeyContext {
  /** Whether the selected result can be opened. */
  readonly canOpen: boolean;
}

export const findKeys: readonly KeyBinding<FindState, FindKeyContext>[] = [
  ...resultListKeys(move).map((key) => ({
    ...key,
    disabledReason: (keyContext: FindKeyContext) =>
      ifNoResults(keyContext) || key.disabledReason!(keyContext),
  })),
  {
    keys: ['enter'],
    description: msg('Open at the match'),
    footer: { rank: 1, label: msg('key::open') },
    disabledReason: (keyContext) =>
      ifNoResults(keyContext) ||
      (!keyContext.canOpen && msg("That's all the course says about it.")),
    press: openSelected,
  },
  {
    keys: ['ctrl+u'],
    description: msg('Clear the search'),
    footer: { rank: 3, label: msg('key::clear') },
    disabledReason: ({ matches }) => matches === null && msg("You haven't typed anything yet."),
    press: () => ({ state: initialFindState }),
  },
  { ...backKey, footer: { rank: 0, label: msg('key::back') } },
  { ...textInputQuitKey, footer: { rank: 4, label: msg('key::quit') } },
  suspendKey,
];

function move(state: FindState, context: ScreenContext, to: Movement): Outcome<FindState> {
  const list = { length: getResults(state, context).length, height: findLayout(context).results };
  return { state: moveInResults(state, to, list) };
}

function ifNoResults({ matches }: FindKeyContext): DisabledReason {
  if (matches === 0) return msg('No matches.');
  return matches === null && msg('Type something to search for first.');
}

function openSelected(state: FindState, context: ScreenContext): Outcome<FindState> {
  const { opens, name, words, excerpt } = getResults(state, context)[state.selected]!;
  const isVerbatim = foldForSearch(excerpt).includes(foldForSearch(state.query));
  const phrase = isVerbatim ? state.query : words.join(' ');
  return { state, navigation: { to: 'item', item: opens!, scrollTo: name ?? phrase } };
}

/** Returns the results for the current query. */
export function getResults({ query }: FindState, context: ScreenContext): readonly SearchResult[] {
  return searchDocuments(context.documents(), query);
}
