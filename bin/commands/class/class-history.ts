import { printText } from '../../terminal.ts';
import { withClass } from './change-class.ts';

/** Lists who changed which grade by hand, and when. */
export async function classHistory(
  learner: string | undefined,
  { out }: { readonly out: string },
): Promise<void> {
  const entries = await withClass(out, (course) => course.history(learner));
  const lines = entries.map(({ when, author, learner, exercise, text }) => {
    const about = exercise === null ? learner : `${learner}, ${exercise}`;
    return `${when}  ${author}\n  ${about}: ${text.replace(/\s+/g, ' ')}\n`;
  });
  printText(lines.join('') || 'No grades have been changed manually.\n');
}
