import type { Decision } from '../../store/adjustments.ts';
import type { Question, StoredQuestion } from '../../store/questions.ts';
import { type GradebookCell, getDatedAttempt, takesPenalty } from './cell.ts';
import type { TimedUpload } from './date-works.ts';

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
  { settledBy = [] }: Question,
  learner: string,
  uploads: readonly TimedUpload[],
): boolean {
  const asked = uploads.filter(({ number }) =>
    settledBy.some(([id, one]) => id === learner && one === number),
  );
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
  const { about, learners, attempts } = question;
  // Comments and excuses depend on who a student is, even if all their points are set manually.
  if (about === 'person') return true;
  // Work that matches no one may find its owners once the teams are known.
  const isWaiting = (cell: GradebookCell) => cell.held || (about === 'groups' && cell.open);
  const dependsOn = (cell: GradebookCell, learner: string) =>
    about === 'time' || about === 'extension'
      ? takesPenalty(cell) && (attempts?.includes(getDatedAttempt(cell)) ?? about === 'extension')
      : isWaiting(cell) && listHeldExercises(question, learner).includes(cell.exercise);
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
