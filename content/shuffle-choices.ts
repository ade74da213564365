import { seededRandom } from 'course/kit';

/**
 * Shuffles a question's choices, seeded by its ID so that the order is the same in every language.
 * Authors tend to put the correct choice first, and readers would notice.
 */
export function shuffleChoices<T>(id: string, choices: readonly T[]): T[] {
  const seed = [...id].reduce((sum, char) => Math.imul(sum, 31) + char.charCodeAt(0), 7);
  const random = seededRandom(seed);
  const remaining = [...choices];
  return choices.flatMap(() => remaining.splice(random.intn(remaining.length), 1));
}
