import type { Line, Span } from '../../../text/index.ts';
import { findMatchRanges } from './find-match-ranges.ts';

/** A search in progress or done. */
export interface Search {
  readonly query: string;
  /** Are letters still being typed? */
  readonly typing: boolean;
  /** Which of the places found is shown, from 0. */
  readonly match: number;
  /** The text was opened at these words, and the reader did not type them here. Esc does not stop to end such a search. */
  readonly isBrought?: true;
}

/** A search of which nothing is typed yet. */
export const emptySearch: Search = { query: '', typing: true, match: 0 };

/** Indexes of the lines where `query` occurs, capitals or not. */
export function matchesIn(lines: readonly Line[], query: string): number[] {
  return [...new Set(findMatchRanges(lines, query).map(([first]) => first!.row))];
}

/** The search with other letters; it shows the first match that is not before `start`, else the first of all. */
export function changeQuery(query: string, matches: readonly number[], start: number): Search {
  const match = matches.findIndex((line) => line >= start);
  return { query, typing: true, match: Math.max(0, match) };
}

/** The search after n or N: the next match or the one before, around the end. */
export function turnToMatch(search: Search, count: number, by: 1 | -1): Search {
  return count === 0 ? search : { ...search, match: (search.match + by + count) % count };
}

/** The search once its letters are accepted; null when there are none. */
export function acceptSearch(search: Search | null): Search | null {
  return search?.query ? { ...search, typing: false } : null;
}

/** The lines with the places of `query` marked. */
export function markLines(lines: readonly Line[], query: string): Line[] {
  const stretches = findMatchRanges(lines, query).flat();
  return lines.map((spans, row) => {
    const own = stretches.filter((stretch) => stretch.row === row);
    if (own.length === 0) return spans;
    let at = 0;
    return spans.flatMap((part) => {
      const begin = at;
      at += part.text.length;
      return splitSpan(part, (index) =>
        own.some(({ from, to }) => begin + index >= from && begin + index < to),
      );
    });
  });
}

/** The same for one line. */
export function markMatches(spans: Line, query: string): Line {
  return markLines([spans], query)[0]!;
}

/** The line with the places of several words marked. */
export function markWords(spans: Line, words: readonly string[]): Line {
  return words.reduce(markMatches, spans);
}

function splitSpan(part: Span, isHit: (index: number) => boolean): Span[] {
  const pieces: Span[] = [];
  let begin = 0;
  for (let end = 1; end <= part.text.length; end++) {
    if (end < part.text.length && isHit(end) === isHit(begin)) continue;
    const text = part.text.slice(begin, end);
    pieces.push(
      isHit(begin) ? { ...part, text, as: [...(part.as ?? []), 'match'] } : { ...part, text },
    );
    begin = end;
  }
  return pieces;
}
