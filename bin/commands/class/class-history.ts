import { findRecipients, formatLearners } from '../../../classroom/index.ts';
import { printText } from '../../terminal.ts';
import { readClass } from './change-class.ts';
import { logStatus } from './log-status.ts';

/** Lists the manual grade changes, with their authors and times. */
export async function classHistory(
  learner: string | undefined,
  { out }: { readonly out: string },
): Promise<void> {
  const entries = await readClass(out, async (course) => {
    if (learner)
      logStatus(`Changes for ${formatLearners((await findRecipients(course, learner)).rows)}:`);
    return course.history(learner);
  });
  const lines = entries.map(({ when, author, learner, exercise, text }) => {
    const subject = exercise === null ? learner : `${learner}, ${exercise}`;
    return `${when}  ${author}\n  ${subject}: ${text.replace(/\s+/g, ' ')}\n`;
  });
  printText(lines.join('') || 'No grades have been changed manually.\n');
}
