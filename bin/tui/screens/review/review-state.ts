// What a checkpoint and the recap share: they ask questions from several lessons, one at a time.
import {
  getAnswer,
  initialQuiz,
  type QuizState,
  type ReviewQuestion,
} from '../../../../presenter/index.ts';
import type { Lesson } from '../../ports.ts';

export interface ReviewState {
  /** The lessons to ask about, by id. Each is null until it has loaded. */
  readonly lessons: Readonly<Record<string, Lesson | null>>;
  /** They're picked once the lessons have loaded, so that answering doesn't change them. */
  readonly questions: readonly ReviewQuestion[] | null;
  /** The question on screen. Outside the list, the screen shows something of its own. */
  readonly index: number;
  /** Only covers the question on screen, because two lessons may use the same question id. */
  readonly quiz: QuizState;
  /** The first visible line. */
  readonly top: number;
}

/** Returns the fields that change when the learner moves to a question. */
export function atQuestion(index: number): Pick<ReviewState, 'index' | 'quiz' | 'top'> {
  return { index, quiz: initialQuiz, top: 0 };
}

/** Adds a lesson that has loaded, and picks the questions if it was the last one. */
export function receiveLesson<State extends ReviewState>(
  state: State,
  lesson: Lesson,
  pickQuestions: (lessons: Lesson[]) => readonly ReviewQuestion[],
): State {
  if (state.lessons[lesson.id] !== null) return state;
  const lessons = { ...state.lessons, [lesson.id]: lesson };
  const loaded = Object.values(lessons);
  if (!loaded.every((each) => each !== null)) return { ...state, lessons };
  return { ...state, lessons, questions: pickQuestions(loaded) };
}

export function getQuestion({ questions, index }: ReviewState): ReviewQuestion | undefined {
  return questions?.[index];
}

/** Returns the question on screen, unless it has been answered. */
export function getOpenQuestion(state: ReviewState): ReviewQuestion | undefined {
  const question = getQuestion(state);
  return question && getAnswer(question, state.quiz) === undefined ? question : undefined;
}
