import type { Line, Span } from './line.ts';
import { splitGraphemes, widthOf } from './width.ts';

/** Part of a span's text, along with the span that provides its style. */
interface Piece {
  readonly from: Span;
  readonly text: string;
}

/** Pieces that stay on the same line, unless together they're longer than a line. */
interface Word {
  readonly pieces: readonly Piece[];
  readonly width: number;
  readonly blank: boolean;
}

/**
 * Wraps spans (runs of styled text) into lines of at most `columns`. Breaks at spaces and around
 * wide characters such as Chinese, and starts a new line at each newline character. A word that's
 * wider than a line is split, unless `isUnbreakable` returns true for it.
 */
export function wrapLine(
  spans: Line,
  columns: number,
  isUnbreakable = (_word: string) => false,
): Line[] {
  const width = Math.max(1, columns);
  return splitAtNewlines(spans).flatMap((part) => wrapParagraph(part, width, isUnbreakable));
}

function wrapParagraph(
  spans: Line,
  columns: number,
  isUnbreakable: (word: string) => boolean,
): Line[] {
  const lines: Line[] = [];
  let current: Word[] = [];
  let used = 0;
  const endLine = () => {
    lines.push(joinWords(current));
    current = [];
    used = 0;
  };
  const words = splitIntoWords(spans).flatMap((word) =>
    word.width <= columns || isUnbreakable(textOf(word)) ? word : splitWord(word, columns),
  );
  for (const word of words) {
    if (used > 0 && used + word.width > columns) {
      endLine();
      if (word.blank) continue;
    }
    current.push(word);
    used += word.width;
  }
  endLine();
  return lines;
}

/** Splits spans into lines at newline characters. */
export function splitAtNewlines(spans: Line): Line[] {
  if (!spans.some(({ text }) => text.includes('\n'))) return [spans];
  const lines: Span[][] = [[]];
  for (const part of spans)
    part.text.split('\n').forEach((text, index) => {
      if (index > 0) lines.push([]);
      if (text) lines.at(-1)!.push({ ...part, text });
    });
  return lines;
}

/**
 * Splits spans into spaces, wide characters and the words between them. A word may cover several
 * spans.
 */
function splitIntoWords(spans: Line): Word[] {
  const parts = spans.flatMap((from) =>
    splitIntoPieces(from.text).map((text) => createWord(from, text)),
  );
  return mergeAdjacent(parts, isSameWord);
}

function mergeAdjacent(
  parts: readonly Word[],
  shouldMerge: (left: Word, right: Word) => boolean,
): Word[] {
  const words: Word[] = [];
  for (const part of parts) {
    const last = words.at(-1);
    if (last && shouldMerge(last, part)) words[words.length - 1] = concatWords(last, part);
    else words.push(part);
  }
  return words;
}

function createWord(from: Span, text: string): Word {
  return { pieces: [{ from, text }], width: widthOf(text), blank: text.trim() === '' };
}

/** Punctuation that must not start a line. `noBreakAfter` must not end one. */
const noBreakBefore = /^[，。．、；：？！）］｝〕】」』》〉”’％～·—%…,.;:?!)\]}]/u;
const noBreakAfter = /[（［｛〔【「『《〈“‘([{]$/u;

function isSameWord(left: Word, right: Word): boolean {
  if (left.blank || right.blank) return false;
  const before = textOf(left);
  const after = textOf(right);
  if (isBoundByPunctuation(left, right)) return true;
  return !isWideCharacter([...before.slice(-2)].at(-1)!) && !isWideCharacter(after);
}

function isBoundByPunctuation(left: Word, right: Word): boolean {
  return noBreakBefore.test(textOf(right)) || noBreakAfter.test(textOf(left));
}

function concatWords(left: Word, right: Word): Word {
  const pieces = [...left.pieces, ...right.pieces];
  return { pieces, width: left.width + right.width, blank: false };
}

function textOf({ pieces }: Word): string {
  return pieces.map(({ text }) => text).join('');
}

/** Splits text into spaces, words and individual wide characters. */
function splitIntoPieces(text: string): string[] {
  if (/^[\x20-\x7e]*$/.test(text)) return text.match(/ +|[^ ]+/g) ?? [];
  const pieces: string[] = [];
  let word = '';
  for (const character of splitGraphemes(text)) {
    const isSeparate = character === ' ' || isWideCharacter(character);
    if (isSeparate && word) pieces.push(word);
    if (isSeparate) pieces.push(character);
    word = isSeparate ? '' : word + character;
  }
  return word ? [...pieces, word] : pieces;
}

function isWideCharacter(text: string): boolean {
  return widthOf(text) >= 2 && splitGraphemes(text).length === 1;
}

/**
 * Splits a word that is longer than a line, at path and name separators if possible, and otherwise
 * anywhere.
 */
function splitWord(word: Word, columns: number): Word[] {
  const parts = word.pieces.flatMap(({ from, text }) =>
    (text.match(/[^/.,_-]*[/.,_-]+|[^/.,_-]+/g) ?? []).map((part) => createWord(from, part)),
  );
  const splitOversized = (words: Word[], split: (word: Word) => Word[]) =>
    words.flatMap((part) => (part.width <= columns ? [part] : split(part)));
  // Narrow text such as code may break at any character. In wide text, punctuation stays with its
  // neighbor.
  if (word.width === textOf(word).length) return splitOversized(parts, splitCharacters);
  const splitKeepingPunctuation = (part: Word) =>
    splitOversized(mergeAdjacent(splitCharacters(part), isBoundByPunctuation), splitCharacters);
  return splitOversized(mergeAdjacent(parts, isBoundByPunctuation), splitKeepingPunctuation);
}

function splitCharacters({ pieces }: Word): Word[] {
  return pieces.flatMap(({ from, text }) =>
    splitGraphemes(text).map((character) => createWord(from, character)),
  );
}

/**
 * Joins a line's words into spans, dropping trailing spaces and merging neighbors with the same
 * style.
 */
function joinWords(words: readonly Word[]): Line {
  const end = words.findLastIndex(({ blank }) => !blank) + 1;
  const spans: { from: Span; text: string }[] = [];
  for (const { pieces } of words.slice(0, end)) {
    for (const { from, text } of pieces) {
      const last = spans.at(-1);
      if (last && hasSameStyle(last.from, from)) last.text += text;
      else spans.push({ from, text });
    }
  }
  return spans.map(({ from, text }) => ({ ...from, text }));
}

function hasSameStyle(one: Span, other: Span): boolean {
  return one.as === other.as && one.href === other.href && one.click === other.click;
}
