import type { Line, Span } from './line.ts';
import { charactersOf, widthOf } from './width.ts';

/** A piece of a span: its text, and the span whose look it has. */
interface Piece {
  readonly from: Span;
  readonly text: string;
}

/** Pieces that are never split over two lines, unless they are longer than a line. */
interface Word {
  readonly pieces: readonly Piece[];
  readonly width: number;
  readonly blank: boolean;
}

/**
 * Wraps spans to lines of at most `columns`. Breaks at blanks and around wide characters; a `\n` starts a new line.
 * A word for which `isWhole` is true is never broken, however wide it is.
 */
export function wrapLine(spans: Line, columns: number, isWhole = (_word: string) => false): Line[] {
  const width = Math.max(1, columns);
  return hardLines(spans).flatMap((part) => wrapOne(part, width, isWhole));
}

function wrapOne(spans: Line, columns: number, isWhole: (word: string) => boolean): Line[] {
  const lines: Line[] = [];
  let current: Word[] = [];
  let used = 0;
  const close = () => {
    lines.push(joinWords(current));
    current = [];
    used = 0;
  };
  const words = wordsOf(spans).flatMap((word) =>
    word.width <= columns || isWhole(textOf(word)) ? word : splitWord(word, columns),
  );
  for (const word of words) {
    if (used > 0 && used + word.width > columns) {
      close();
      if (word.blank) continue;
    }
    current.push(word);
    used += word.width;
  }
  close();
  return lines;
}

/** Cuts the spans at line breaks. */
export function hardLines(spans: Line): Line[] {
  if (!spans.some(({ text }) => text.includes('\n'))) return [spans];
  const lines: Span[][] = [[]];
  for (const part of spans)
    part.text.split('\n').forEach((text, index) => {
      if (index > 0) lines.push([]);
      if (text) lines.at(-1)!.push({ ...part, text });
    });
  return lines;
}

/** Blanks, wide characters and everything between them; a word may go on over several spans. */
function wordsOf(spans: Line): Word[] {
  const parts = spans.flatMap((from) => piecesOf(from.text).map((text) => makeWord(from, text)));
  return glue(parts, holdsTogether);
}

function glue(parts: readonly Word[], holds: (left: Word, right: Word) => boolean): Word[] {
  const words: Word[] = [];
  for (const part of parts) {
    const last = words.at(-1);
    if (last && holds(last, part)) words[words.length - 1] = addWord(last, part);
    else words.push(part);
  }
  return words;
}

function makeWord(from: Span, text: string): Word {
  return { pieces: [{ from, text }], width: widthOf(text), blank: text.trim() === '' };
}

const noBreakBefore = /^[，。．、；：？！）］｝〕】」』》〉”’％～·—%…,.;:?!)\]}]/u;
const noBreakAfter = /[（［｛〔【「『《〈“‘([{]$/u;

function holdsTogether(left: Word, right: Word): boolean {
  if (left.blank || right.blank) return false;
  const [before, after] = [textOf(left), textOf(right)];
  if (isPunctuated(left, right)) return true;
  return !isWideCharacter([...before.slice(-2)].at(-1)!) && !isWideCharacter(after);
}

function isPunctuated(left: Word, right: Word): boolean {
  return noBreakBefore.test(textOf(right)) || noBreakAfter.test(textOf(left));
}

function addWord(left: Word, right: Word): Word {
  const pieces = [...left.pieces, ...right.pieces];
  return { pieces, width: left.width + right.width, blank: false };
}

function textOf({ pieces }: Word): string {
  return pieces.map(({ text }) => text).join('');
}

/** ` `, `word`, and each wide character for itself. */
function piecesOf(text: string): string[] {
  if (/^[\x20-\x7e]*$/.test(text)) return text.match(/ +|[^ ]+/g) ?? [];
  const pieces: string[] = [];
  let word = '';
  for (const character of charactersOf(text)) {
    const alone = character === ' ' || isWideCharacter(character);
    if (alone && word) pieces.push(word);
    if (alone) pieces.push(character);
    word = alone ? '' : word + character;
  }
  return word ? [...pieces, word] : pieces;
}

function isWideCharacter(text: string): boolean {
  return widthOf(text) >= 2 && charactersOf(text).length === 1;
}

/** A word that is longer than a line, cut where paths and names have a joint, else anywhere. */
function splitWord(word: Word, columns: number): Word[] {
  const parts = word.pieces.flatMap(({ from, text }) =>
    (text.match(/[^/.,_-]*[/.,_-]+|[^/.,_-]+/g) ?? []).map((part) => makeWord(from, part)),
  );
  const cutWide = (words: Word[], split: (word: Word) => Word[]) =>
    words.flatMap((part) => (part.width <= columns ? [part] : split(part)));
  // Code alone may break at any sign. Among wide characters, punctuation takes a neighbor along.
  if (word.width === textOf(word).length) return cutWide(parts, splitLetters);
  const letters = (part: Word) => cutWide(glue(splitLetters(part), isPunctuated), splitLetters);
  return cutWide(glue(parts, isPunctuated), letters);
}

function splitLetters({ pieces }: Word): Word[] {
  return pieces.flatMap(({ from, text }) =>
    charactersOf(text).map((character) => makeWord(from, character)),
  );
}

/** The words of one line as spans, without the blanks at its end; what looks alike is one span again. */
function joinWords(words: readonly Word[]): Line {
  const end = words.findLastIndex(({ blank }) => !blank) + 1;
  const spans: { from: Span; text: string }[] = [];
  for (const { pieces } of words.slice(0, end))
    for (const { from, text } of pieces) {
      const last = spans.at(-1);
      if (last && isAlike(last.from, from)) last.text += text;
      else spans.push({ from, text });
    }
  return spans.map(({ from, text }) => ({ ...from, text }));
}

function isAlike(one: Span, other: Span): boolean {
  return one.as === other.as && one.href === other.href && one.click === other.click;
}
