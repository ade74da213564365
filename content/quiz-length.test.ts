import { expect, it } from 'vitest';
import type { Lesson } from './lesson.ts';
import { findGuessable } from './quiz-length.ts';

/** A lesson with questions whose right answer has so many letters; the wrong ones have 5. */
function lessonWith(...lengths: number[]): Lesson {
  const questions = lengths.map((length, index) => ({
    id: `q${index}`,
    question: '?',
    choices: [5, length, 5].map((letters, place) => ({
      text: 'x'.repeat(letters),
      correct: place === 1,
      why: '',
    })),
  }));
  return { file: 'a.md', blocks: [{ type: 'quiz', questions }] } as unknown as Lesson;
}

it('a quiz is found whose right answers are mostly the longest', () => {
  expect(findGuessable(lessonWith(9, 4, 5))).toEqual([]);
  const [found] = findGuessable(lessonWith(9, 9, 5));
  expect(found?.message).toContain('q0, q1 is easy to guess');
  expect(found?.message).toContain('2 of 3');
});
