import { ClassInputError, findRecipients, formatLearners } from '../../../classroom/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { printText } from '../../terminal.ts';
import { changeClass, describeTotal, readClass } from './change-class.ts';
import { describeLearner, describeUnaffected } from './describe-learner.ts';

/** The options of `course class attempt`. */
export interface ClassAttemptOptions {
  readonly out: string;
  readonly reason: string;
  readonly submitted?: string;
}

/**
 * Chooses which of a learner's attempts counts, where `none` restores the assignment's rule. With
 * `submitted`, it sets that attempt's time instead. With neither, it lists the attempts.
 */
export async function classAttempt(
  learner: string,
  number: string | undefined,
  options: ClassAttemptOptions,
): Promise<void> {
  const { out, reason, submitted } = options;
  if (submitted !== undefined) return setTime(learner, number, { ...options, submitted });
  if (number === undefined) {
    const lines = await readClass(out, (course) => course.describeAttempts(learner));
    if (lines.length === 0) return printText(`No uploads are recorded for ${learner}.\n`);
    const advice = 'To choose one, add its number. To correct its time, also add --submitted.';
    return printText(`${[...lines.map((line) => escapeControlChars(line)), advice].join('\n')}\n`);
  }
  const attempt =
    number === 'none' ? null : parseNumber(number, "none to follow the assignment's rule");
  const { found, total } = await changeClass(out, async (course) => {
    const id = await course.chooseAttempt({ learner, attempt, reason });
    return { found: await findRecipients(course, id), total: await describeTotal(course, id) };
  });
  const outcome = attempt === null ? "The assignment's rule applies" : `Attempt ${attempt} counts`;
  printText(`${outcome} for ${formatLearners(found.rows)}, who now has ${total}.\n`);
  printText(describeUnaffected(found, 'To include them, repeat this for each.'));
}

async function setTime(
  learner: string,
  number: string | undefined,
  { out, reason, submitted }: Required<ClassAttemptOptions>,
): Promise<void> {
  const attempt =
    number === undefined ? undefined : parseNumber(number, 'leave it out for the latest upload');
  const text = await changeClass(out, async (course) => {
    const { id, description } = await course.correctTime({
      learner,
      attempt,
      reason,
      submitted: submitted === 'none' ? null : submitted,
    });
    return `${escapeControlChars(description)}\n${await describeLearner(course, id)} now has ${await describeTotal(course, id)}.\n`;
  });
  printText(text);
}

function parseNumber(text: string, alternative: string): number {
  const number = Number(text);
  if (Number.isInteger(number) && number > 0) return number;
  throw new ClassInputError(
    `${JSON.stringify(text)} isn't a valid attempt number.`,
    `Pass the attempt's number (1 is the oldest), or ${alternative}.`,
  );
}
