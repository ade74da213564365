import { printText } from '../../terminal.ts';
import { readClass } from './change-class.ts';

/** The options of `course class similar`. */
export interface ClassSimilarOptions {
  readonly out: string;
  /** The minimum similarity, in percent, for a pair to be reported. */
  readonly least: number;
}

/** Lists identical and similar submissions, and writes a page that shows the matching code. */
export async function classSimilar({ out, least: minPercent }: ClassSimilarOptions): Promise<void> {
  return readClass(out, async (course) => {
    const { page, equal, references, pairs } = await course.similar(minPercent / 100);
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
