/** The source language, in which all content is available. */
export const originalLanguage = 'en';

/**
 * Returns the supported language that matches the earliest of the `preferred` tags, or undefined.
 * Accepts browser tags (`pt-BR`) and locales (`pt_BR.UTF-8`). A different region still matches, but
 * a different script doesn't.
 */
export function pickLanguage(
  preferred: readonly string[],
  languages: readonly string[],
): string | undefined {
  const tags = preferred.map((tag) =>
    tag
      .replace(/[.@].*/, '')
      .replaceAll('_', '-')
      .toLowerCase(),
  );
  for (const [index, tag] of tags.entries()) {
    // Systems append the base language as a fallback, as in `zh_TW:zh`. That doesn't mean the user
    // wants another script.
    if (tags.slice(0, index).some((earlier) => baseOf(earlier) === tag)) continue;
    const match =
      languages.find((language) => language.toLowerCase() === tag) ??
      languages.find((language) => isCompatible(language, tag));
    if (match) return match;
  }
  return undefined;
}

function isCompatible(language: string, tag: string): boolean {
  if (baseOf(language) !== baseOf(tag)) return false;
  return language === originalLanguage || scriptOf(language) === scriptOf(tag);
}

function baseOf(tag: string): string {
  return tag.split('-')[0]!;
}

/** Returns undefined for a malformed tag. */
function scriptOf(tag: string): string | undefined {
  try {
    return new Intl.Locale(tag).maximize().script;
  } catch {
    return undefined;
  }
}
