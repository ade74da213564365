import { seededRandom } from 'course/kit';

/**
 * The choices of a question in an order that its id decides, the same in every language: whoever writes a quiz puts the right
 * choice first more often than not, and whoever reads some of them notices.
 */
export function mixChoices<T>(id: string, choices: readonly T[]): T[] {
  const seed = [...id].reduce((sum, letter) => Math.imul(sum, 31) + letter.charCodeAt(0), 7);
  const random = seededRandom(seed);
  const left = [...choices];
  return choices.flatMap(() => left.splice(random.intn(left.length), 1));
}
