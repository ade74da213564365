import { foldForSearch } from '../../../text/index.ts';

const limits = { charsBefore: 70, totalChars: 240 };

/**
 * Returns an excerpt of a long paragraph around `word`. Cuts at word boundaries, even in languages
 * without spaces.
 */
export function excerptAround(paragraph: string, word: string): string {
  if (paragraph.length <= limits.totalChars) return paragraph;
  const idealStart = Math.max(0, foldForSearch(paragraph).indexOf(word) - limits.charsBefore);
  const starts = [...new Intl.Segmenter(undefined, { granularity: 'word' }).segment(paragraph)]
    .filter(({ isWordLike }) => isWordLike)
    .map(({ index }) => index);
  const from = starts.findLast((start) => start <= idealStart) ?? 0;
  const to = starts.find((start) => start >= from + limits.totalChars);
  return `${from > 0 ? '… ' : ''}${paragraph.slice(from, to).trim()}${to ? ' …' : ''}`;
}
