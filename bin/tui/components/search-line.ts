import { type Line, span } from '../../../text/index.ts';
import { t } from '../../../text/messages.ts';
import type { Search } from '../text/search.ts';

/**
 * Renders the search prompt and the current match number. `count` is the number of matching lines
 * or items.
 */
export function searchLine(search: Search, count: number): Line {
  const matchLabel =
    count === 0
      ? t('no matches')
      : t('match {number} of {count}', { number: search.match + 1, count });
  return [
    span('/', 'accent'),
    span(search.query),
    ...(search.typing ? [span('▏', 'accent')] : []),
    span(search.query ? `  ${matchLabel}` : '', 'muted'),
  ];
}
