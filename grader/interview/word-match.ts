import type { ListingLine } from './listing.ts';

const stopWords =
  /^(the|and|for|not|that|this|with|its|has|are|from|when|only|even|const|let|return|returns|result|new)$/;
/** Makes `deleted` match `deletionTimestamp`. */
const stemLength = 5;

/**
 * Plays a student who doesn't know the code, and picks the line that shares the rarest words with
 * the question. Returns the chance that this is one of the `answers`.
 */
export function guessByWords(
  question: string,
  lines: readonly ListingLine[],
  answers: readonly number[],
): number {
  const asked = listStems(question);
  const shared = lines.map(({ text }) => [...listStems(text)].filter((stem) => asked.has(stem)));
  const weigh = (stem: string) => 1 / shared.filter((stems) => stems.includes(stem)).length;
  const scores = shared.map((stems) => stems.reduce((sum, stem) => sum + weigh(stem), 0));
  const best = Math.max(...scores);
  if (best <= 0) return 0;
  const conditions = lines.filter(
    ({ number, text }) => answers.includes(number) && /\bif\b.*[{)]$/.test(text),
  );
  const guesses = lines.filter((_, index) => scores[index]! >= best * 0.6);
  // Whoever finds the body of an `if` has found its condition too.
  const hits = guesses.filter(
    ({ number }) =>
      answers.includes(number) || conditions.some((each) => each.number === number - 1),
  );
  return hits.length / guesses.length;
}

function listStems(text: string): Set<string> {
  const words = (text.match(/[A-Z]{2,}(?![a-z])|[A-Za-z][a-z]{2,}|\d{3}/g) ?? []).map((word) =>
    word.toLowerCase(),
  );
  return new Set(
    words
      .filter((word) => !stopWords.test(word))
      .map((word) => word.replace(/(ing|ed|e?s|e)$/, '').slice(0, stemLength)),
  );
}
