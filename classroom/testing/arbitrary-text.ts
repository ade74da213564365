import * as fc from 'fast-check';
import { splitCases } from '../../test/support/nightly.ts';
import { listSeeds } from '../../test/support/seeds.ts';

/** Pieces of text that mean something in one of the formats that we write. */
const pieces = [
  ...['\n', '\r', '\r\n', '\v', '\f', '\u0085', '\u2028', '\u2029'],
  ...[',', ';', '\t', '|', '"', '""', "'", '\\', ' ', '\u00a0'],
  ...['=2+2', '+1+1', '-1+1', '@SUM(A1)', '\uff1d2+2', '\n=2+2', ';=2+2', 'sep=;', '007', '-5'],
  ...['\0', '\u001b[2J', '\u007f', '\ud800', '\udc00', '\ufeff', '\uffff'],
  ...['\u200f', '\u202e', '\u2066', 'שלום', '👩‍🚀', 'Çe\u0301', '李', 'Ann', "O'Neil", 'O`Neil'],
  ...['<b>', '</td>', '</script>', '</title>', '<!--', ']]>', '&amp;', '" onclick="x'],
  ...['`', '```', '# ', '[a](b)', '\n::error::', '\n##[group]', '_x000D_', '$&'],
  ...['/', '../', '..\\', '.', '_', '_8_', ':', '%2F', '~2f', 'con'],
];

/** Any short text that isn't empty. */
export const shortText: fc.Arbitrary<string> = fc
  .array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 5 })
  .map((parts) => parts.join(''));

/** Like `shortText`, but sometimes longer than a spreadsheet's cell. */
export const anyText: fc.Arbitrary<string> = fc.oneof(
  { arbitrary: shortText, weight: 30 },
  { arbitrary: shortText.map((text) => `${text}${'long 🚀 '.repeat(5000)}${text}`), weight: 1 },
);

/** The seeds to test with. All but the first run nightly. */
export const textSeeds = splitCases(listSeeds('TEXT_SEEDS', '1-10'));

/** Control characters, those that reorder the text after them, and code points that aren't text. */
const unprintable = /(?![\t\n\r])[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu;

/** Returns what a file that people read should contain for this text. */
export function asPrintable(text: string): string {
  return text.replace(
    unprintable,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Returns what a page should show for this text. HTML and XML have only one kind of line break. */
export function asShown(text: string): string {
  return asPrintable(text).replace(/\r\n?/g, '\n');
}
