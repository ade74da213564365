/** What a Chinese keyboard types for these keys, besides the full-width forms of ASCII. */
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

/** The form in which a search compares texts, ignoring width and case. */
export function foldForSearch(text: string): string {
  return foldWidth(text).toLowerCase();
}
