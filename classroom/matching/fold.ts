/** Letters that Unicode does not take apart, as people type them on an English keyboard. */
const plainLetters: Readonly<Record<string, string>> = {
  ı: 'i',
  ł: 'l',
  ø: 'o',
  đ: 'd',
  ß: 'ss',
  æ: 'ae',
};

/** A text in lower case and without accents. */
export function foldLetters(text: string): string {
  return text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
}

/** An id, login or address as people compare it: capitals, accents, spaces around it and zeros before a number do not count. */
export function foldId(text: string): string {
  return foldLetters(text)
    .replace(/[^ -~]/g, (letter) => plainLetters[letter] ?? letter)
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/^0+(?=\d+$)/, '');
}

/**
 * All ways in which systems write a person's name, without spaces and signs: `Example, Ann Marie` and `Ann Marie Example` share
 * `exampleannmarie`, which is what Canvas puts into the names of files.
 */
export function foldName(name: string): string[] {
  const words = foldId(name)
    .split(/[^\p{L}\p{N}]+/u)
    .filter(Boolean);
  return words.map((_, start) => [...words.slice(start), ...words.slice(0, start)].join(''));
}
