// Measures the text in pictures. Every simulation and scene bundles this code, so it can't afford
// text/width.ts and its Unicode tables.

/** Matches the Chinese, Japanese and Korean characters and punctuation that take two columns. */
const widePattern = /[\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60]/;

/** Returns the width of text in terminal columns. */
export function textWidth(text: string): number {
  let width = 0;
  for (const character of text)
    width += character >= '\u2e80' && widePattern.test(character) ? 2 : 1;
  return width;
}

/** Pads text with spaces to at least `columns` wide. */
export function padText(text: string, columns: number): string {
  return text + ' '.repeat(Math.max(0, columns - textWidth(text)));
}

/** Returns the longest prefix of `text` that fits in `columns`. */
export function clipText(text: string, columns: number): string {
  let head = '';
  let width = 0;
  for (const character of text) {
    width += textWidth(character);
    if (width > columns) break;
    head += character;
  }
  return head;
}
