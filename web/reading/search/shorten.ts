import { foldForSearch } from '../../../text/index.ts';

const most = { lettersBefore: 70, letters: 240 };

/** The part of a long paragraph around the word, cut between words, also where no blanks part them. */
export function shorten(paragraph: string, word: string): string {
  if (paragraph.length <= most.letters) return paragraph;
  const wanted = Math.max(0, foldForSearch(paragraph).indexOf(word) - most.lettersBefore);
  const starts = [...new Intl.Segmenter(undefined, { granularity: 'word' }).segment(paragraph)]
    .filter(({ isWordLike }) => isWordLike)
    .map(({ index }) => index);
  const from = starts.findLast((start) => start <= wanted) ?? 0;
  const to = starts.find((start) => start >= from + most.letters);
  return `${from > 0 ? '… ' : ''}${paragraph.slice(from, to).trim()}${to ? ' …' : ''}`;
}
