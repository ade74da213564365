// A name or two are too little text for a detector: it misreads about one in four Chinese names that
// stand alone. But the same name usually appears elsewhere, which settles the matter. A hint overrules
// the detector, so it must not turn up by chance among hundreds of misread names.
import { normalizeId } from '../common/normalize.ts';
import { getColumnKind } from './column-kinds.ts';

/** What a teacher's file is expected to mention. Earlier fields outweigh later ones. */
export interface EncodingHints {
  /** Recognizes a column that could affect a grade, besides the standard ones. */
  readonly isRelevantColumn?: (title: string) => boolean;
  /** The names of the submitted files and folders. Only called if there's a choice to make. */
  readonly listFileNames?: () => readonly string[];
  /** What the class has stored, so that a file reads as it did in the last run. */
  readonly names?: readonly string[] | undefined;
}

/** How many rows to search for a table's header, which may follow a title and some notes. */
export const maxHeaderSearchRows = 20;

/** Picks the reading of a file that fits the hints best. The first one wins a tie. */
export function chooseReading<Reading extends { readonly text: string }>(
  readings: readonly Reading[],
  { isRelevantColumn, listFileNames = () => [], names = [] }: EncodingHints,
): Reading {
  const scorers = [
    (text: string) => countKnownColumns(text, isRelevantColumn),
    createNameScorer(listFileNames()),
    createNameScorer(names),
  ];
  let best = readings;
  for (const score of scorers) {
    if (best.length === 1) break;
    const scores = best.map(({ text }) => score(text));
    best = best.filter((_, index) => scores[index] === Math.max(...scores));
  }
  return best[0]!;
}

/** Splits a table or JSON at its separators and quotes, and keeps the pieces that aren't ASCII. */
export function listNonAsciiCells(text: string): string[] {
  return splitCells(text).filter((cell) => /\P{ASCII}/u.test(cell));
}

function splitCells(text: string): string[] {
  return text.split(/[,;\t"\r\n]/);
}

/** Only the best line counts, because a misread name can spell `id` too. */
function countKnownColumns(text: string, isRelevant?: (title: string) => boolean): number {
  const isKnown = (cell: string) => getColumnKind(cell) || isRelevant?.(cell);
  const lines = text.split(/[\r\n]+/, maxHeaderSearchRows);
  return Math.max(...lines.map((line) => splitCells(line).filter(isKnown).length));
}

/**
 * Scores a text by its non-ASCII words that are part of one of `names`. A single character, or a word
 * without its accents, only counts together with the word beside it, as in a full name.
 */
function createNameScorer(names: readonly string[]): (text: string) => number {
  const exact = names.map((name) => splitWords(name.normalize()).join('')).join('/');
  const plain = normalizeId(exact);
  return (text) => {
    const words = splitWords(text);
    const joined = words.join('');
    // If the roster has a Lua Martin, her file is no reason to read `Léa Martin` as `LÚa Martin`.
    const isFoundPlain = (pair: string) => plain.includes(pair) && !joined.includes(pair);
    const scores = words.map((word, index): number => {
      if (!/\P{ASCII}/u.test(word)) return 0;
      const neighbors = [words[index - 1], words[index + 1]].filter((one) => one !== undefined);
      const pairWith = (other: string) => [word + other, other + word];
      const parts = [word, ...neighbors.flatMap(pairWith)];
      if (parts.some((part) => part.length > 1 && exact.includes(part))) return 2;
      const pairs = isLatin(word) ? neighbors.filter(isLatin).flatMap(pairWith) : [];
      return pairs.map(normalizeId).some(isFoundPlain) ? 1 : 0;
    });
    return scores.reduce((sum, score) => sum + score, 0);
  };
}

/** Rules out the letter of an id such as `s1025`, and Chinese that's misread as accented letters. */
function isLatin(word: string): boolean {
  return word.length > 1 && word.replace(/[^a-z]/g, '').length > word.length / 2;
}

/** Keeps non-ASCII symbols in their words, because they're the mark of a misread letter. */
function splitWords(text: string): string[] {
  return text.toLowerCase().match(/[a-z\P{ASCII}]+/gu) ?? [];
}
