import { printText } from '../../terminal.ts';
import { withClass } from './change-class.ts';

/** What `course class similar` was told. */
export interface ClassSimilarOptions {
  readonly out: string;
  /** Percent from which on a pair is named. */
  readonly least: number;
}

/** Names equal and similar submissions and writes a page with the passages. */
export async function classSimilar({ out, least }: ClassSimilarOptions): Promise<void> {
  return withClass(out, async (course) => {
    const { page, equal, references, pairs } = await course.similar(least / 100);
    const lines = [
      ...references.map(
        ({ exercise, learners }) => `reference solution   ${exercise}  ${learners.join(', ')}`,
      ),
      ...equal.map(({ exercise, learners }) => `equal   ${exercise}  ${learners.join(', ')}`),
      ...pairs.map(
        ({ exercise, left, right, comparison }) =>
          `${String(Math.round(comparison.similarity * 100)).padStart(3)}%   ${exercise}  ${left.join(', ')} and ${right.join(', ')}`,
      ),
    ];
    printText(`${lines.join('\n') || 'No similar submissions found.'}\nMatching code: ${page}\n`);
  });
}
