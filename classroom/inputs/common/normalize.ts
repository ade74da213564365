/** ASCII spellings of letters that Unicode normalization doesn't decompose. */
const asciiSpellings: Readonly<Record<string, string>> = {
  ı: 'i',
  ł: 'l',
  ø: 'o',
  đ: 'd',
  ß: 'ss',
  æ: 'ae',
};

/** Lowercases a string and strips its accents. */
export function normalizeLetters(text: string): string {
  return text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
}

/**
 * Normalizes an id, login or email address for comparison, ignoring case, accents, surrounding
 * spaces and a number's leading zeros.
 */
export function normalizeId(text: string): string {
  return normalizeLetters(text)
    .replace(/[^ -~]/g, (letter) => asciiSpellings[letter] ?? letter)
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/^0+(?=\d+$)/, '');
}

/**
 * Returns every rotation of a name's words, without spaces or punctuation. `Example, Ann Marie` and
 * `Ann Marie Example` both yield `exampleannmarie`, which is what Canvas uses in file names.
 */
export function listNameVariants(name: string): string[] {
  const words = splitName(name);
  return words.map((_, start) => [...words.slice(start), ...words.slice(0, start)].join(''));
}

/** Returns the first of a name's variants. Unlike listing them all, this is fast for any text. */
export function joinName(name: string): string {
  return splitName(name).join('');
}

/** Splits a name into its normalized words and numbers. */
export function splitName(name: string): string[] {
  return normalizeId(name)
    .split(/[^\p{L}\p{N}]+/u)
    .filter(Boolean);
}
