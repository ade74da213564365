const minStemLength = 3;

/** Applied in order. */
const suffixRules: readonly (readonly [suffix: RegExp, replacement: string])[] = [
  [/ie[sd]$/, 'y'],
  [/([^su])s$/, '$1'],
  [/(?:ing|ed|able|(t)ion)$/, '$1'],
  [/e$/, ''],
  [/([a-z])\1$/, '$1'],
];

/** Reduces the inflections of an English word, such as "evicted" and "evictions", to one key. */
export function stem(word: string): string {
  return suffixRules.reduce((before, [suffix, replacement]) => {
    const after = before.replace(suffix, replacement);
    return after.length < minStemLength ? before : after;
  }, word);
}
