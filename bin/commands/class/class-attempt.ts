import { ClassInputError } from '../../../classroom/index.ts';
import { printText } from '../../terminal.ts';
import { changeClass, describeTotal } from './change-class.ts';
import { describeLearner } from './describe-learner.ts';

/** The options of `course class attempt`. */
export interface ClassAttemptOptions {
  readonly out: string;
  readonly reason: string;
}

/** Chooses which of a learner's attempts counts. `none` restores the assignment's rule. */
export async function classAttempt(
  learner: string,
  number: string,
  { out, reason }: ClassAttemptOptions,
): Promise<void> {
  const attempt = number === 'none' ? null : Number(number);
  if (attempt !== null && !(Number.isInteger(attempt) && attempt > 0))
    throw new ClassInputError(
      `${JSON.stringify(number)} isn't a valid attempt number.`,
      "Pass the attempt's number (1 is the oldest), or none to follow the assignment's rule.",
    );
  const { name, total } = await changeClass(out, async (course) => {
    const id = await course.chooseAttempt({ learner, attempt, reason });
    return { name: await describeLearner(course, id), total: await describeTotal(course, id) };
  });
  const outcome = attempt === null ? "The assignment's rule applies" : `Attempt ${attempt} counts`;
  printText(`${outcome} for ${name}, who now has ${total}.\n`);
}
