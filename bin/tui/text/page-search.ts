import type { Position } from '../ports.ts';
import { type Page, positionAt, topLineAt } from './page.ts';
import {
  acceptSearch,
  changeQuery,
  cycleMatch,
  emptySearch,
  findMatchingLines,
  type Search,
} from './search.ts';

/** The scroll position and search state of a long text. */
export interface ReadingState {
  readonly position: Position;
  readonly search: Search | null;
  /** The position when the search started. */
  readonly searchedFrom: Position;
}

export type SearchAction =
  | { readonly type: 'start-search' }
  | { readonly type: 'type-query'; readonly query: string }
  | { readonly type: 'accept-search' }
  | { readonly type: 'cancel-search' }
  | { readonly type: 'clear-search' }
  | { readonly type: 'go-to-match'; readonly by: 1 | -1 };

/** Creates the state for a text at this position, with no search. */
export function createReadingState(position: Position): ReadingState {
  return { position, search: null, searchedFrom: position };
}

/** Applies a search action to a text. */
export function searchReducer<R extends ReadingState>(
  reading: R,
  action: SearchAction,
  page: Page,
): R {
  switch (action.type) {
    case 'start-search':
      return { ...reading, search: emptySearch, searchedFrom: reading.position };
    case 'type-query':
      return typeQuery(reading, action.query, page);
    case 'accept-search':
      return { ...reading, search: acceptSearch(reading.search) };
    case 'cancel-search':
      return { ...reading, search: null, position: reading.searchedFrom };
    case 'clear-search':
      return { ...reading, search: null };
    case 'go-to-match':
      return goToMatch(reading, action.by, page);
  }
}

/**
 * Scrolls to the first line that contains the whole phrase, or else to the rarest of its words that
 * occurs.
 */
export function scrollToPhrase<R extends ReadingState>(reading: R, phrase: string, page: Page): R {
  const countLines = (text: string) => findMatchingLines(page.lines, text).length;
  const rarestFirst = phrase.split(/\s+/).sort((a, b) => countLines(a) - countLines(b));
  const query = [phrase.trim(), ...rarestFirst].find((candidate) => countLines(candidate) > 0);
  if (!query) return reading;
  const position = positionWithContext(findMatchingLines(page.lines, query)[0]!, page);
  return { ...reading, position, search: { query, typing: false, match: 0, isPrefilled: true } };
}

/**
 * While the query is being typed, shows the first match after the position where the search
 * started.
 */
function typeQuery<R extends ReadingState>(reading: R, query: string, page: Page): R {
  const matches = findMatchingLines(page.lines, query);
  const search = changeQuery(query, matches, topLineAt(reading.searchedFrom, page));
  const match = matches[search.match];
  const position = match === undefined ? reading.searchedFrom : positionWithContext(match, page);
  return { ...reading, search, position };
}

function goToMatch<R extends ReadingState>(reading: R, by: 1 | -1, page: Page): R {
  if (!reading.search) return reading;
  const matches = findMatchingLines(page.lines, reading.search.query);
  const search = cycleMatch(reading.search, matches.length, by);
  const match = matches[search.match];
  return match === undefined
    ? reading
    : { ...reading, search, position: positionWithContext(match, page) };
}

/** Returns a position a few lines above a match, so that its context is visible too. */
function positionWithContext(line: number, page: Page): Position {
  return positionAt(line - 3, page);
}
