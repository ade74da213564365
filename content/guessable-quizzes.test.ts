import { expect, it } from 'vitest';
import { checkGuessableQuizzes } from './guessable-quizzes.ts';
import type { Question } from './lesson.ts';

/**
 * Builds one question per length. The correct choice has that many characters, and
 * the wrong ones have 5.
 */
function questionsWith(...lengths: number[]): Question[] {
  return lengths.map((length, index) => ({
    id: `q${index}`,
    question: '?',
    choices: [5, length, 5].map((chars, position) => ({
      text: 'x'.repeat(chars),
      correct: position === 1,
      why: '',
    })),
  }));
}

it('reports a quiz whose correct choices are usually the longest', () => {
  expect(checkGuessableQuizzes('a.md', questionsWith(9, 4, 5))).toEqual([]);
  const [error] = checkGuessableQuizzes('a.md', questionsWith(9, 9, 5));
  expect(error?.message).toContain('q0, q1 is easy to guess');
  expect(error?.message).toContain('2 of 3');
});
