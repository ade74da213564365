import type { Decision } from '../store/adjustment-log.ts';
import { type GradebookCell, takesPenalty } from './cell.ts';

/** What only the teacher can decide. Without the answer, a grade would rest on a guess. */
export interface Question {
  readonly about: 'groups' | 'owner' | 'attempt' | 'time' | 'unread';
  /** What `--answer` calls it, if it's answered that way. */
  readonly subject?: string;
  /** Ids of those whose grades depend on it. */
  readonly learners: readonly string[];
  /** Their exercises that have no grade until it is answered. */
  readonly exercises: readonly string[];
  /** Where they differ from learner to learner: each one's own. */
  readonly held?: readonly (readonly [learner: string, exercises: readonly string[]])[];
  /** For a time: the attempts that it concerns. */
  readonly attempts?: readonly number[];
  readonly text: string;
  /** How to answer. */
  readonly remedy: string;
}

/** A question as a class keeps it. */
export interface AskedQuestion extends Question {
  /** How many decisions there were when it was asked first. An earlier choice was among other attempts. */
  readonly since: number;
}

/** The questions of a new run. `before` is null for a class that has kept none yet: its choices hold. */
export function askAgain(
  questions: readonly Question[],
  before: readonly AskedQuestion[] | null,
  decisions: number,
): AskedQuestion[] {
  const known = new Map(before?.map(({ text, since }) => [text, since]));
  return questions.map((question) => ({
    ...question,
    since: known.get(question.text) ?? (before ? decisions : 0),
  }));
}

/** Leaves out the questions that the teacher has answered by choosing an attempt. */
export function withoutChosen(
  questions: readonly AskedQuestion[],
  decisions: readonly Decision[],
): Question[] {
  return questions.filter(({ about, learners, since }) => {
    const isChoice = (made: Decision) => made.about === 'attempt' && made.learner === learners[0];
    return about !== 'attempt' || !decisions.slice(since).findLast(isChoice)?.value;
  });
}

/** Takes the points from those cells of a learner that wait for an answer. Points by hand stay. */
export function holdCells(
  learner: string,
  cells: readonly GradebookCell[],
  questions: readonly Question[],
): GradebookCell[] {
  const own = questions.filter(({ learners }) => learners.includes(learner));
  const held = new Set(own.flatMap((question) => listHeld(question, learner)));
  return cells.map((cell) =>
    held.has(cell.exercise) && !cell.override ? { ...cell, held: true, points: 0 } : cell,
  );
}

/** Whether the answer can still change the grade of one of these learners. */
export function isOpen(
  question: Question,
  rows: readonly { learner: { id: string }; excused: boolean; cells: readonly GradebookCell[] }[],
): boolean {
  const { about, learners, attempts = [] } = question;
  const dependsOn = (cell: GradebookCell, learner: string) =>
    about === 'time'
      ? takesPenalty(cell) && attempts.includes(cell.attempt ?? 0)
      : cell.held && listHeld(question, learner).includes(cell.exercise);
  return rows.some(
    ({ learner, excused, cells }) =>
      !excused &&
      learners.includes(learner.id) &&
      cells.some((cell) => dependsOn(cell, learner.id)),
  );
}

function listHeld({ held, exercises }: Question, learner: string): readonly string[] {
  return held?.find(([id]) => id === learner)?.[1] ?? exercises;
}
