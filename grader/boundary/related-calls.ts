/** Matches a string that isn't a JSON key, an API object's name, or a numeric first argument. */
const subjectPattern =
  /"((?:[^"\\]|\\.)*)"(:?)|\B'([^'\n]*)'|\b(?:[A-Z]\w+|object) ([\w./-]+)|^[\w.]*[([](\d+)/g;

/**
 * Returns the indexes of the calls that mention a key, name or id from `subjects`, best match
 * first. Both are printed values or JSON. A word counts for more if fewer calls mention it, and
 * later calls win ties.
 */
export function findRelatedCalls(calls: readonly string[], subjects: readonly string[]): number[] {
  const words = calls.map((call) => new Set(splitWords(call)));
  const scores = new Map<number, number>();
  for (const term of new Set(subjects.flatMap(listTerms))) {
    const matches = [...words.keys()].filter((i) => words[i]!.has(term));
    // A word that most calls mention singles out none of them.
    if (matches.length > calls.length / 2) continue;
    for (const i of matches) scores.set(i, (scores.get(i) ?? 0) + 1 / matches.length);
  }
  return [...scores].sort(([i, a], [j, b]) => b - a || j - i).map(([i]) => i);
}

/** Only the start of a long text is searched. */
const maxChars = 1000;

function listTerms(subject: string): string[] {
  return [...subject.slice(0, maxChars).matchAll(subjectPattern)].flatMap(
    ([, text, colon, ...others]) => (colon ? [] : splitWords(text ?? others.join(''))),
  );
}

function splitWords(text: string): string[] {
  return text.slice(0, maxChars).match(/\w+(?:[.-]\w+)*/g) ?? [];
}
