import { AuthorError } from '../exercises/index.ts';
import type { Lesson, Question } from './lesson.ts';

/** By chance, the right answer is the longest of three in one question out of three. */
const most = (questions: number) => Math.ceil(questions / 3);

/** Lessons whose quizzes can be guessed, because the right answer is mostly the longest. */
export function findGuessable(lesson: Lesson): AuthorError[] {
  const questions = lesson.blocks.flatMap((block) =>
    block.type === 'quiz' ? block.questions : [],
  );
  const guessable = questions.filter(isLongestRight);
  if (guessable.length <= most(questions.length)) return [];
  return [
    new AuthorError(
      lesson.file,
      guessable.map(({ id }) => id).join(', '),
      `is easy to guess: the correct answer is the longest in ${guessable.length} of ${questions.length} questions`,
      `give ${guessable.length - most(questions.length)} of them a longer wrong answer that is still plausible`,
    ),
  ];
}

function isLongestRight({ choices }: Question): boolean {
  const right = choices.find(({ correct }) => correct)!;
  return choices.every((each) => each === right || each.text.length < right.text.length);
}
