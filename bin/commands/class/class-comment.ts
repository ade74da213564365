import { ClassInputError } from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { printText } from '../../terminal.ts';
import { changeClass } from './change-class.ts';
import { describeLearner } from './describe-learner.ts';

/** A line comment's raw command-line arguments. */
interface LineCommentArgs {
  readonly learner: string;
  readonly exercise: string;
  readonly line: string;
  readonly text: string;
}

/**
 * Adds a comment to the learner's feedback page, or removes it if the text is `none`. `args` is
 * either the text alone, or the exercise, line and text.
 */
export async function classComment(
  learner: string,
  args: readonly string[],
  { out }: { readonly out: string },
): Promise<void> {
  const [first = '', line = '', text = ''] = args;
  if (args.length === 3) return commentLine({ learner, exercise: first, line, text }, out);
  if (args.length === 1 && !readCatalog(courseRoot).some(({ id }) => id === first))
    return commentOverall(learner, first, out);
  throw new ClassInputError(
    `The comment is incomplete: ${JSON.stringify([learner, ...args].join(' '))}.`,
    'For a line comment, pass the exercise, the line number and the text. For an overall comment, pass only the text. Put the text in quotes.',
  );
}

async function commentOverall(learner: string, rawText: string, out: string): Promise<void> {
  const text = rawText === 'none' ? null : rawText.trim() || null;
  const name = await changeClass(out, async (course) =>
    describeLearner(course, await course.commentOverall({ learner, text })),
  );
  printText(
    `${text === null ? 'No comment' : 'Your comment'} appears at the top of the feedback page for ${name}.\n`,
  );
}

async function commentLine(
  { learner, exercise, line, text }: LineCommentArgs,
  out: string,
): Promise<void> {
  const number = Number(line);
  if (!(Number.isInteger(number) && number > 0))
    throw new ClassInputError(
      `${JSON.stringify(line)} isn't a valid line number.`,
      "Pass a line number in the student's file, counting from 1.",
    );
  const comment = { learner, exercise, line: number, text: text === 'none' ? null : text };
  const { code, name } = await changeClass(out, async (course) => ({
    code: await course.comment(comment),
    name: await describeLearner(course, learner),
  }));
  printText(
    `${text === 'none' ? 'No comment' : 'Your comment'} for ${name} appears next to line ${number}: ${code.trim()}\n`,
  );
}
