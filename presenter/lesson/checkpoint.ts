import {
  type Lesson,
  listCheckpointQuestions,
  listQuestions,
  type Question,
} from '../../content/index.ts';
import { type CheckpointQuestion, type Milestone, questionCount } from '../../learner/index.ts';
import { plural, t } from '../../text/messages.ts';

/** A question that is asked outside its lesson. */
export type ReviewQuestion = Question & CheckpointQuestion;

/** Lists the questions that these lessons ask themselves. */
export function listQuizQuestions(lessons: readonly Lesson[]): ReviewQuestion[] {
  return lessons.flatMap((lesson) =>
    listQuestions(lesson).map((question) => ({ ...question, lesson: lesson.id })),
  );
}

/**
 * Lists the questions that these lessons reserve for checkpoints. If there are too few, as in an
 * author's own lessons, it adds the ones from their quizzes.
 */
export function listReviewQuestions(lessons: readonly Lesson[]): ReviewQuestion[] {
  const hasEnough = lessons.flatMap(listCheckpointQuestions).length >= questionCount;
  return lessons.flatMap((lesson) => {
    const quiz = listQuizQuestions([lesson]);
    const reserved = listCheckpointQuestions(lesson).map((question) => ({
      ...question,
      lesson: lesson.id,
      quiz,
    }));
    return hasEnough ? reserved : [...reserved, ...quiz];
  });
}

/** The wording that every front end's checkpoint shares. Backticks mark code. */
export const checkpointWords = {
  about: (questionsLeft: number) => {
    if (questionsLeft === questionCount)
      return t('Three questions about your lessons so far, then a task on a cluster.');
    if (questionsLeft === 0) return t('You’ve answered this checkpoint’s questions.');
    return plural(
      '{count} question is left, then a task on a cluster.',
      '{count} questions are left, then a task on a cluster.',
      questionsLeft,
    );
  },
  source: (title: string) => t('About the lesson “{title}”', { title }),
  goalHeading: () => t('Now try it on a cluster'),
  goal: (title: string, { id, heart }: Milestone) =>
    heart
      ? t(
          'The goal “{title}” takes about seven minutes. Your cluster runs your own `{file}`, provided that it passes. At the end, you see what your code decided.',
          { title, file: `${id}.ts` },
        )
      : t(
          'The goal “{title}” takes up to half an hour. Its cluster runs your own files, provided that they pass. At the end, you see what your code decided.',
          { title },
        ),
  skipped: () => t('task skipped'),
};
