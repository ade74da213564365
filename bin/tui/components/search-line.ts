import { type Line, span } from '../../../text/index.ts';
import type { Search } from '../text/search.ts';

/**
 * Renders the search prompt and the current match number. `count` is the number of matching lines
 * or items.
 */
export function searchLine(search: Search, count: number): Line {
  const matchLabel = count === 0 ? 'no matches' : `match ${search.match + 1} of ${count}`;
  return [
    span('/', 'accent'),
    span(search.query),
    ...(search.typing ? [span('▏', 'accent')] : []),
    span(search.query ? `  ${matchLabel}` : '', 'muted'),
  ];
}
