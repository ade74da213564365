import { AuthorError } from '../exercises/index.ts';
import type { Question } from './lesson.ts';

/** By chance alone, the correct choice is the longest of three in a third of the questions. */
const maxGuessable = (questions: number) => Math.ceil(questions / 3);

/**
 * Reports a set of questions that's easy to guess, because the correct choice is too often the
 * longest. `path` is the file or directory that holds them.
 */
export function checkGuessableQuizzes(path: string, questions: readonly Question[]): AuthorError[] {
  const guessable = questions.filter(isCorrectChoiceLongest);
  if (guessable.length <= maxGuessable(questions.length)) return [];
  return [
    new AuthorError(
      path,
      guessable.map(({ id }) => id).join(', '),
      `is easy to guess: the correct answer is the longest in ${guessable.length} of ${questions.length} questions`,
      `give ${guessable.length - maxGuessable(questions.length)} of them a longer wrong answer that is still plausible`,
    ),
  ];
}

function isCorrectChoiceLongest({ choices }: Question): boolean {
  const correctChoice = choices.find(({ correct }) => correct)!;
  return choices.every(
    (each) => each === correctChoice || each.text.length < correctChoice.text.length,
  );
}
