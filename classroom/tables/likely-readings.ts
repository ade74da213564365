import { type CodePage, codePages } from './code-pages.ts';

/** What a file would say in one code page. */
export interface Reading {
  readonly page: CodePage;
  readonly text: string;
  /** How many languages its words need, and more for signs in odd places; the fewer, the likelier. */
  readonly languages: number;
}

/** Signs beyond ASCII that stand beside words in any language. */
const signs = /[\u00a0\u2018-\u201e\u2013\u2014\u2026«»°·§€´]/g;
/** Signs where writers put them: `O’Brien`, `Ann’s`, `“Annie”`, `N°`, `Jean–Luc`, or apart from all letters. */
const usualSigns =
  /(?<=\p{L})[’´–—\u00a0](?=\p{Lu})|(?<=(?<!\p{L})[dlDL])’|(?<=\p{L}{3})’(?=[st](?!\p{L}))|(?<=l)·(?=l)|(?<!\p{L})[“„«‘][^\n]*?[”“»’](?!\p{L})|(?<=[Nn])°|\u00a0(?!\p{L})|(?<!\p{L})\P{L}(?!\p{L})/gu;
/** Signs that can be meant, but can also be a letter of another code page: `Sa’id` and `Garc’a`. */
const possibleSigns = /(?<=\p{L})[’‘´–—…]|\u00a0/gu;

/** The readings of a text in which every word could be one, likeliest first; those that say the same count once. */
export function likelyReadings(bytes: Uint8Array): Reading[] {
  const readings = new Map<string, Reading>();
  for (const page of codePages) {
    const text = decodeAs(page, bytes);
    if (text === null || readings.has(text)) continue;
    const languages = page.everyday
      ? countEastAsian(bytes, text, page.everyday)
      : countLanguages(text, page.languages);
    if (languages === null) continue;
    const weight = page.everyday ? 0 : weighSigns(text);
    readings.set(text, { page, text, languages: languages + weight });
  }
  return [...readings.values()].sort((a, b) => a.languages - b.languages);
}

/** The text of bytes in a code page; null where one of them means nothing. */
export function decodeAs({ decoder }: CodePage, bytes: Uint8Array): string | null {
  if ('upperHalf' in decoder)
    return Buffer.from(bytes)
      .toString('latin1')
      .replace(/[\x80-\xff]/g, (char) => decoder.upperHalf[char.charCodeAt(0) - 128]!);
  try {
    const reader = new TextDecoder(decoder.label, { fatal: true });
    // Unless it is a stream, Node 20 reads Windows-1252 as Latin-1, which lacks Š, œ and ’.
    return reader.decode(bytes, { stream: true }) + reader.decode();
  } catch {
    return null;
  }
}

/** A sign needs no language, so without this weight `…mile` and `S·nchez` would be likelier than `Émile` and `Sánchez`. */
function weighSigns(text: string): number {
  const unusual = text.replace(usualSigns, ' ');
  if (unusual.search(signs) < 0) return 0;
  return unusual.replace(possibleSigns, ' ').search(signs) < 0 ? 1 : 2;
}

/** How many of the languages it takes to write all words; null when one word fits none. */
function countLanguages(text: string, languages: readonly string[]): number | null {
  let left = wordsBeyondAscii(text);
  if (!left.every(isCasedLikeAWord)) return null;
  let count = 0;
  while (left.length > 0) {
    const rests = languages.map((letters) => left.filter((word) => !isWrittenWith(word, letters)));
    const rest = rests.reduce((least, next) => (next.length < least.length ? next : least), left);
    if (rest.length === left.length) return null;
    left = rest;
    count += 1;
  }
  return count;
}

function wordsBeyondAscii(text: string): string[] {
  const words = text.replace(signs, ' ').match(/[A-Za-z\u0080-\uffff]+/g) ?? [];
  return [...new Set(words)].filter((word) => /[^A-Za-z]/.test(word));
}

/** In languages that are not written with A to Z, a word has none of these. */
function isWrittenWith(word: string, letters: string): boolean {
  const own = word.toLowerCase().replace(/[a-z]/g, '');
  const isLatin = /\p{Script=Latin}/u.test(letters);
  return (
    (isLatin || own.length === word.length) && [...own].every((char) => letters.includes(char))
  );
}

/** False for `JosÈ` and `MŸller`: a capital beyond ASCII inside a word needs capitals around it. */
function isCasedLikeAWord(word: string): boolean {
  return !/.[^\P{Lu}A-Z]/u.test(word) || word === word.toUpperCase();
}

function countEastAsian(bytes: Uint8Array, text: string, everyday: RegExp): number | null {
  // A letter beside such a character is a Western word that was taken apart.
  if (/[A-Za-z][^\0-\x7f]|[^\0-\x7f][A-Za-z]/.test(text.replace(signs, ' '))) return null;
  const runs = Buffer.from(bytes)
    .toString('latin1')
    .match(/(?:[\x80-\xff][\x40-\xff])+/g);
  return runs?.every((run) => everyday.test(run)) ? 1 : null;
}
