/**
 * Punctuation that a Chinese input method produces for these keys, in addition to the full-width
 * ASCII forms.
 */
const punctuation: Readonly<Record<string, string>> = {
  '\u3000': ' ',
  '。': '.',
  '【': '[',
  '】': ']',
  '《': '<',
  '》': '>',
  '“': '"',
  '”': '"',
  '‘': "'",
  '’': "'",
  '￥': '$',
};

const foldable = new RegExp(`[！-～${Object.keys(punctuation).join('')}]`, 'g');

/** Replaces full-width characters with ASCII. Unlike NFKC, it keeps the length, so an index in the result is valid in the original. */
export function foldWidth(text: string): string {
  return text.replace(foldable, (each) => punctuation[each] ?? each.normalize('NFKC'));
}

/** Normalizes text for search, ignoring width and case. */
export function foldForSearch(text: string): string {
  return foldWidth(text).toLowerCase();
}
