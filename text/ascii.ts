import { splitGraphemes, widthOf } from './width.ts';

/**
 * Unicode symbols, and their ASCII replacements at the same index in the string below. Each is one
 * column wide.
 */
const symbols = '─━╌═│┃┆┼├┤┬┴╭╮╰╯┌┐└┘┏┓┗┛●◐○✓✗‣·▸▾▶▲▼◷…“”‘’–—→←↑↓↪›≡•▏×★△╳◂█░◌■†◀';
const ascii = '-=.=||:++|--++++++++####*%ovx~.>v>^vt."' + `"''--><^v>>=*_x*^X<#.@#+<`;

const asciiBySymbol = new Map([...symbols].map((char, index) => [char, ascii[index]!]));

/**
 * Replaces box-drawing characters, arrows and quotes with ASCII. Letters are kept, so that names
 * and code stay intact.
 */
export function symbolsToAscii(text: string): string {
  return text.replace(/[\u00a0-\u{10ffff}]/gu, (char) => asciiBySymbol.get(char) ?? char);
}

/**
 * Converts text to pure ASCII of the same width. A character with no ASCII equivalent becomes one
 * `?` per column.
 */
export function toAscii(text: string): string {
  if (/^[\x20-\x7e]*$/.test(text)) return text;
  return splitGraphemes(text)
    .map((char) => (char <= '~' ? char : (asciiBySymbol.get(char) ?? toAsciiLetter(char))))
    .join('');
}

/** Strips accents (`é` becomes `e`), and falls back to question marks. */
function toAsciiLetter(char: string): string {
  const [base = '?'] = char.normalize('NFD');
  return base <= '~' ? base : '?'.repeat(widthOf(char));
}
