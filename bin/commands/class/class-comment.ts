import { ClassInputError } from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { printText } from '../../terminal.ts';
import { changeClass } from './change-class.ts';

/** A comment as it was typed. */
interface TypedComment {
  readonly learner: string;
  readonly exercise: string;
  readonly line: string;
  readonly text: string;
}

/** Puts a comment on the learner's feedback page, or takes it back. `words` are the text, or exercise, line and text. */
export async function classComment(
  learner: string,
  words: readonly string[],
  { out }: { readonly out: string },
): Promise<void> {
  const [first = '', line = '', text = ''] = words;
  if (words.length === 3) return commentLine({ learner, exercise: first, line, text }, out);
  if (words.length === 1 && !readCatalog(courseRoot).some(({ id }) => id === first))
    return commentOverall(learner, first, out);
  throw new ClassInputError(
    `The comment is incomplete: ${JSON.stringify([learner, ...words].join(' '))}.`,
    'For a line comment, pass the exercise, the line number and the text. For an overall comment, pass only the text. Put the text in quotes.',
  );
}

async function commentOverall(learner: string, typed: string, out: string): Promise<void> {
  const text = typed === 'none' ? null : typed.trim() || null;
  const id = await changeClass(out, (course) => course.commentOverall({ learner, text }));
  printText(
    `${text === null ? 'No comment' : 'Your comment'} appears at the top of the feedback page for ${id}.\n`,
  );
}

async function commentLine(
  { learner, exercise, line, text }: TypedComment,
  out: string,
): Promise<void> {
  const number = Number(line);
  if (!(Number.isInteger(number) && number > 0))
    throw new ClassInputError(
      `${JSON.stringify(line)} isn't a valid line number.`,
      "Pass a line number in the student's file, counting from 1.",
    );
  const comment = { learner, exercise, line: number, text: text === 'none' ? null : text };
  const code = await changeClass(out, (course) => course.comment(comment));
  printText(
    `${text === 'none' ? 'No comment' : 'Your comment'} appears next to line ${number}: ${code.trim()}\n`,
  );
}
