import { MachineFault } from '../../grader/index.ts';
import { type CodePage, codePages } from './code-pages.ts';

/** A file's text as decoded with one code page. */
export interface Decoding {
  readonly page: CodePage;
  readonly text: string;
  /**
   * The number of languages needed to spell its words, plus a penalty for oddly placed punctuation.
   * Lower is more likely.
   */
  readonly score: number;
}

/** Non-ASCII punctuation that can appear next to words in any language. */
const punctuation = /[\u00a0\u2018-\u201e\u2013\u2014\u2026«»°·§€´]/g;
/**
 * Punctuation in its usual positions: `O’Brien`, `Ann’s`, `“Annie”`, `N°`, `Jean–Luc`, or not
 * touching any letter.
 */
const usualPunctuation =
  /(?<=\p{L})[’´–—\u00a0](?=\p{Lu})|(?<=(?<!\p{L})[dlDL])’|(?<=\p{L}{3})’(?=[st](?!\p{L}))|(?<=l)·(?=l)|(?<!\p{L})[“„«‘][^\n]*?[”“»’](?!\p{L})|(?<=[Nn])°|\u00a0(?!\p{L})|(?<!\p{L})\P{L}(?!\p{L})/gu;
/**
 * Punctuation that may be intentional (`Sa’id`) or a misread letter from another code page
 * (`Garc’a`).
 */
const ambiguousPunctuation = /(?<=\p{L})[’‘´–—…]|\u00a0/gu;

/**
 * Guesses the code page of a file that isn't UTF-8. It decodes the bytes with every code page, and
 * keeps the distinct results in which each word can be spelled with the alphabet of some language.
 * The fewer languages that takes, the more likely the result, and the most likely comes first. East
 * Asian code pages are checked against their common byte pairs instead.
 */
export function listLikelyDecodings(bytes: Uint8Array): Decoding[] {
  const decodings = new Map<string, Decoding>();
  for (const page of codePages) {
    const text = decodeAs(page, bytes);
    if (text === null || decodings.has(text)) continue;
    const languageCount = page.commonBytePairs
      ? countEastAsian(bytes, text, page.commonBytePairs)
      : countLanguages(text, page.languages);
    if (languageCount === null) continue;
    const penalty = page.commonBytePairs ? 0 : getPunctuationPenalty(text);
    decodings.set(text, { page, text, score: languageCount + penalty });
  }
  return [...decodings.values()].sort((a, b) => a.score - b.score);
}

/** Decodes bytes with a code page. Returns null if they're invalid in it. */
export function decodeAs({ decoder }: CodePage, bytes: Uint8Array): string | null {
  if ('upperHalf' in decoder)
    return Buffer.from(bytes)
      .toString('latin1')
      .replace(/[\x80-\xff]/g, (char) => decoder.upperHalf[char.charCodeAt(0) - 128]!);
  try {
    return new TextDecoder(decoder.label, { fatal: true }).decode(bytes);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_ENCODING_INVALID_ENCODED_DATA') return null;
    const fix = 'Install Node.js from nodejs.org, which supports all code pages.';
    throw new MachineFault(`Node.js can't decode ${decoder.label}: ${error}`, fix);
  }
}

/**
 * Punctuation needs no language, so without this penalty `…mile` and `S·nchez` would beat `Émile`
 * and `Sánchez`.
 */
function getPunctuationPenalty(text: string): number {
  const unusual = text.replace(usualPunctuation, ' ');
  if (unusual.search(punctuation) < 0) return 0;
  return unusual.replace(ambiguousPunctuation, ' ').search(punctuation) < 0 ? 1 : 2;
}

/**
 * Counts the languages needed to spell all words, by repeatedly picking the one that covers the
 * most. Each language is given as a string of its letters. Returns null if some word fits none of
 * them.
 */
function countLanguages(text: string, languages: readonly string[]): number | null {
  let remaining = listNonAsciiWords(text);
  if (!remaining.every(isCasedLikeAWord)) return null;
  let count = 0;
  while (remaining.length > 0) {
    const leftovers = languages.map((letters) =>
      remaining.filter((word) => !isWrittenWith(word, letters)),
    );
    const rest = leftovers.reduce(
      (shortest, next) => (next.length < shortest.length ? next : shortest),
      remaining,
    );
    if (rest.length === remaining.length) return null;
    remaining = rest;
    count += 1;
  }
  return count;
}

function listNonAsciiWords(text: string): string[] {
  const words = text.replace(punctuation, ' ').match(/[A-Za-z\u0080-\uffff]+/g) ?? [];
  return [...new Set(words)].filter((word) => /[^A-Za-z]/.test(word));
}

/**
 * Checks that a word only uses a language's letters. In a non-Latin script, it must not contain A
 * to Z.
 */
function isWrittenWith(word: string, letters: string): boolean {
  const nonAscii = word.toLowerCase().replace(/[a-z]/g, '');
  const isLatin = /\p{Script=Latin}/u.test(letters);
  return (
    (isLatin || nonAscii.length === word.length) &&
    [...nonAscii].every((char) => letters.includes(char))
  );
}

/**
 * Rejects `JosÈ` and `MŸller`: a non-ASCII capital inside a word is only plausible if the whole
 * word is uppercase.
 */
function isCasedLikeAWord(word: string): boolean {
  return !/.[^\P{Lu}A-Z]/u.test(word) || word === word.toUpperCase();
}

function countEastAsian(bytes: Uint8Array, text: string, commonBytePairs: RegExp): number | null {
  // An ASCII letter next to a double-byte character means that a Western word was misread.
  if (/[A-Za-z][^\0-\x7f]|[^\0-\x7f][A-Za-z]/.test(text.replace(punctuation, ' '))) return null;
  const runs = Buffer.from(bytes)
    .toString('latin1')
    .match(/(?:[\x80-\xff][\x40-\xff])+/g);
  return runs?.every((run) => commonBytePairs.test(run)) ? 1 : null;
}
