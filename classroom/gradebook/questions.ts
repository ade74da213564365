import type { Decision } from '../store/adjustments.ts';
import { type GradebookCell, getDatedAttempt, takesPenalty } from './cell.ts';
import type { TimedUpload } from './date-works.ts';

/**
 * A question that only the teacher can answer, and without which a grade would be a guess. Stored
 * as JSON.
 */
export interface Question {
  readonly about: 'groups' | 'owner' | 'attempt' | 'time' | 'unread' | 'person';
  /** The subject to use with `--answer`, if the question is answered that way. */
  readonly subject?: string;
  /** The ids of the students whose grades depend on it. */
  readonly learners: readonly string[];
  /** The exercises that stay ungraded until it's answered. */
  readonly exercises: readonly string[];
  /** Overrides `exercises` for individual students. */
  readonly held?: readonly (readonly [learner: string, exercises: readonly string[]])[];
  /** For a `time` question, the numbers of the affected attempts. */
  readonly attempts?: readonly number[];
  /** The uploads whose times answer it, if the teacher sets them. */
  readonly settledBy?: readonly (readonly [learner: string, attempt: number])[];
  readonly text: string;
  /** Instructions for answering. */
  readonly remedy: string;
}

/** A question as stored with the class. */
export interface StoredQuestion extends Question {
  /**
   * The number of decisions when it was first asked. Earlier choices were made among different
   * attempts.
   */
  readonly since: number;
}

/**
 * Prepares a new run's questions for storage. `previous` is null if the class has never stored any,
 * in which case its existing choices stay valid.
 */
export function toStoredQuestions(
  questions: readonly Question[],
  previous: readonly StoredQuestion[] | null,
  decisionCount: number,
): StoredQuestion[] {
  const sinceByText = new Map(previous?.map(({ text, since }) => [text, since]));
  return questions.map((question) => ({
    ...question,
    since: sinceByText.get(question.text) ?? (previous ? decisionCount : 0),
  }));
}

/** Filters out the questions that the teacher answered by choosing an attempt or setting a time. */
export function filterUnanswered(
  questions: readonly StoredQuestion[],
  decisions: readonly Decision[],
  uploads: ReadonlyMap<string, readonly TimedUpload[]>,
): Question[] {
  const unsettled = questions.map((question) => ({
    ...question,
    learners: question.learners.filter((id) => !isSettled(question, id, uploads.get(id) ?? [])),
  }));
  return unsettled.filter(({ about, learners, since }) => {
    const isChoice = (decision: Decision) =>
      decision.about === 'attempt' && decision.learner === learners[0];
    return about !== 'attempt' || !decisions.slice(since).findLast(isChoice)?.value;
  });
}

function isSettled(
  { about, attempts = [], settledBy }: Question,
  learner: string,
  uploads: readonly TimedUpload[],
): boolean {
  // Older versions didn't say which upload they meant, but it was the newest of those affected.
  const asked = settledBy
    ? uploads.filter(({ number }) =>
        settledBy.some(([id, one]) => id === learner && one === number),
      )
    : uploads
        .filter(
          ({ number, origin }) =>
            about === 'time' && origin !== 'added' && attempts.includes(number),
        )
        .slice(-1);
  return asked.length > 0 && asked.every(({ time }) => time.reason.kind === 'correction');
}

/**
 * Puts a student's cells on hold, with no points, if they're waiting for an answer. Manual points
 * are kept.
 */
export function holdCells(
  learner: string,
  cells: readonly GradebookCell[],
  questions: readonly Question[],
): GradebookCell[] {
  const learnerQuestions = questions.filter(({ learners }) => learners.includes(learner));
  const isHeld = (cell: GradebookCell) =>
    learnerQuestions.some(
      (question) =>
        listHeldExercises(question, learner).includes(cell.exercise) &&
        (question.attempts?.includes(getDatedAttempt(cell)) ?? true),
    );
  return cells.map((cell) =>
    isHeld(cell) && !cell.override ? { ...cell, held: true, points: 0 } : cell,
  );
}

/** Returns whether the answer could still change the grade in one of these rows. */
export function isQuestionOpen(
  question: Question,
  rows: readonly { learner: { id: string }; excused: boolean; cells: readonly GradebookCell[] }[],
): boolean {
  const { about, learners, attempts = [] } = question;
  // Comments and excuses depend on who a student is, even if all their points are set manually.
  if (about === 'person') return true;
  const dependsOn = (cell: GradebookCell, learner: string) =>
    about === 'time'
      ? takesPenalty(cell) && attempts.includes(getDatedAttempt(cell))
      : cell.held && listHeldExercises(question, learner).includes(cell.exercise);
  return rows.some(
    ({ learner, excused, cells }) =>
      !excused &&
      learners.includes(learner.id) &&
      cells.some((cell) => dependsOn(cell, learner.id)),
  );
}

function listHeldExercises({ held, exercises }: Question, learner: string): readonly string[] {
  return held?.find(([id]) => id === learner)?.[1] ?? exercises;
}
