import stringWidth from 'string-width';

/**
 * Matches text whose characters are always one column wide: Latin, Greek, Cyrillic, dashes, quotes,
 * arrows, box drawing and status symbols.
 */
const narrowPattern =
  /^[\x20-\x7e\u00a1-\u00ac\u00ae-\u02ff\u0370-\u0482\u048a-\u052f\u2010-\u2027\u2030-\u205e\u2070-\u2094\u2190-\u21ff\u2200-\u22ff\u2308-\u230b\u2500-\u25fc\u2605\u2713\u2717]*$/;

/**
 * Matches text made of common narrow characters, plus CJK characters and emoticons that are two
 * columns wide.
 */
const knownWidthPattern =
  /^[\x20-\x7e\u00a1-\u00ac\u00ae-\u02ff\u2010-\u2027\u2190-\u21ff\u2500-\u25fc\u2605\u2713\u2717\u3001-\u3029\u3041-\u3096\u30a1-\u30ff\u4e00-\u9fff\uac00-\ud7a3\uff01-\uff60\u{1f600}-\u{1f64f}]*$/u;

let segmenter: Intl.Segmenter | undefined;

/** Returns the width of text in terminal columns. Chinese characters and emoji take two. */
export function widthOf(text: string): number {
  if (narrowPattern.test(text)) return text.length;
  return knownWidthPattern.test(text) ? measureKnownWidth(text) : stringWidth(text);
}

/**
 * Measures text that matches `knownWidthPattern`, where every character above U+2FFF is two columns
 * wide.
 */
function measureKnownWidth(text: string): number {
  let width = 0;
  for (const character of text) width += character > '\u2fff' ? 2 : 1;
  return width;
}

/**
 * Checks whether the text contains a double-width character. Such scripts don't put spaces between
 * words.
 */
export function hasWideChar(text: string): boolean {
  return (
    !narrowPattern.test(text) && splitGraphemes(text).some((character) => widthOf(character) > 1)
  );
}

/** Splits text into grapheme clusters, so a letter and its accents count as one. */
export function splitGraphemes(text: string): string[] {
  if (narrowPattern.test(text) || knownWidthPattern.test(text)) return [...text];
  segmenter ??= new Intl.Segmenter();
  return Array.from(segmenter.segment(text), (part) => part.segment);
}

/** Returns the longest prefix of `text` that fits in `columns`. */
export function sliceToWidth(text: string, columns: number): string {
  if (widthOf(text) <= columns) return text;
  let head = '';
  let width = 0;
  for (const character of splitGraphemes(text)) {
    width += widthOf(character);
    if (width > columns) break;
    head += character;
  }
  return head;
}

/** Like `padEnd`, but counts terminal columns. */
export function padToWidth(text: string, columns: number): string {
  return text + ' '.repeat(Math.max(0, columns - widthOf(text)));
}
