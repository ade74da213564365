import type { LessonProgress } from '../../../../learner/index.ts';
import type { Question } from '../../ports.ts';

/** What decides whether an answer is right. */
export interface AnswerKey {
  readonly id: string;
  readonly choices: readonly { readonly correct: boolean }[];
}

/** The questions of a lesson, as far as they are answered. */
export interface QuizState {
  /** Index of the question that has the keys; null while the reader reads. */
  readonly at: number | null;
  /** Index of the selected choice. */
  readonly choice: number;
  /** Question id -> index of the choice that was taken. */
  readonly answers: Readonly<Record<string, number>>;
  /** Question id -> every choice that was ever taken, as far as is known. */
  readonly taken: Readonly<Record<string, readonly number[]>>;
}

export type QuizAction =
  | { readonly type: 'enter-question'; readonly at: number }
  | { readonly type: 'leave-quiz' }
  | { readonly type: 'choose-next'; readonly by: 1 | -1 }
  | { readonly type: 'choose'; readonly choice: number }
  | { readonly type: 'answer' }
  | { readonly type: 'try-again' };

/** The quiz as the learner left it. */
export function resumeQuiz({ answers }: LessonProgress): QuizState {
  const given = Object.entries(answers);
  return {
    at: null,
    choice: 0,
    answers: Object.fromEntries(given.map(([id, { last }]) => [id, last])),
    taken: Object.fromEntries(given.map(([id, { first, last }]) => [id, [first, last]])),
  };
}

/** The quiz after an action. */
export function updateQuiz(
  quiz: QuizState,
  action: QuizAction,
  questions: readonly Question[],
): QuizState {
  const question = quiz.at === null ? undefined : questions[quiz.at];
  if (action.type === 'enter-question') return enterQuestion(quiz, action.at, questions);
  if (action.type === 'leave-quiz') return { ...quiz, at: null };
  if (!question) return quiz;
  const last = question.choices.length - 1;
  switch (action.type) {
    case 'choose-next':
      return { ...quiz, choice: Math.max(0, Math.min(last, quiz.choice + action.by)) };
    case 'choose':
      return action.choice <= last ? { ...quiz, choice: action.choice } : quiz;
    case 'answer':
      return takeAnswer(quiz, question.id);
    case 'try-again':
      return { ...quiz, answers: forgetAnswer(quiz.answers, question.id) };
  }
}

function enterQuestion(quiz: QuizState, at: number, questions: readonly Question[]): QuizState {
  const question = questions[at];
  if (!question) return quiz;
  return { ...quiz, at, choice: quiz.answers[question.id] ?? 0 };
}

function takeAnswer(quiz: QuizState, id: string): QuizState {
  const taken = [...new Set([...(quiz.taken[id] ?? []), quiz.choice])];
  return {
    ...quiz,
    answers: { ...quiz.answers, [id]: quiz.choice },
    taken: { ...quiz.taken, [id]: taken },
  };
}

function forgetAnswer(answers: QuizState['answers'], id: string): QuizState['answers'] {
  return Object.fromEntries(Object.entries(answers).filter(([key]) => key !== id));
}

/** The choice that was taken; undefined while the question is open. */
export function answerTo(question: AnswerKey, quiz: QuizState): number | undefined {
  const answer = quiz.answers[question.id];
  return answer !== undefined && question.choices[answer] ? answer : undefined;
}

/** Was this choice ever taken? */
export function wasTaken(question: AnswerKey, choice: number, { taken }: QuizState): boolean {
  return taken[question.id]?.includes(choice) ?? false;
}

/** Is the question answered rightly? */
export function isRight(question: AnswerKey, quiz: QuizState): boolean {
  const answer = answerTo(question, quiz);
  return answer !== undefined && question.choices[answer]!.correct;
}

/** A wrong answer explains itself; the right one explains them all. */
export function isExplained(question: AnswerKey, choice: number, quiz: QuizState): boolean {
  return choice === answerTo(question, quiz) || isRight(question, quiz);
}

/** How many questions are answered rightly. */
export function rightAnswers(questions: readonly AnswerKey[], quiz: QuizState): number {
  return questions.filter((question) => isRight(question, quiz)).length;
}
