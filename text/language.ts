/** The language in which every text exists. */
export const originalLanguage = 'en';

/**
 * The first of the `wanted` tags that one of the `languages` serves; undefined for none. A tag can be a browser's (`pt-BR`) or a
 * locale's (`pt_BR.UTF-8`). Another region is served, another script is not.
 */
export function pickLanguage(
  wanted: readonly string[],
  languages: readonly string[],
): string | undefined {
  const tags = wanted.map((tag) =>
    tag
      .replace(/[.@].*/, '')
      .replaceAll('_', '-')
      .toLowerCase(),
  );
  for (const [index, tag] of tags.entries()) {
    // Systems add the bare language behind the one that was chosen, as in `zh_TW:zh`. That asks for no other script.
    if (tags.slice(0, index).some((earlier) => baseOf(earlier) === tag)) continue;
    const found =
      languages.find((language) => language.toLowerCase() === tag) ??
      languages.find((language) => serves(language, tag));
    if (found) return found;
  }
  return undefined;
}

function serves(language: string, tag: string): boolean {
  if (baseOf(language) !== baseOf(tag)) return false;
  return language === originalLanguage || scriptOf(language) === scriptOf(tag);
}

function baseOf(tag: string): string {
  return tag.split('-')[0]!;
}

/** Undefined for a malformed tag. */
function scriptOf(tag: string): string | undefined {
  try {
    return new Intl.Locale(tag).maximize().script;
  } catch {
    return undefined;
  }
}
