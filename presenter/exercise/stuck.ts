// What a learner can do once the hints have run out.
import { getExerciseSteps } from '../../grader/index.ts';
import {
  exerciseProgress,
  findAssignmentOf,
  hasPassed,
  isPassing,
  type Outline,
  type Progress,
} from '../../learner/index.ts';
import { joinSentences, t } from '../../text/messages.ts';
import { lookUpExercise } from '../find-item.ts';
import type { ExerciseText } from '../ports/ports.ts';
import { getGroupHints, type OpenHints } from './hints.ts';

type Hints = Pick<ExerciseText, 'hints'> | null;

interface Course {
  readonly outline: Outline;
  readonly progress: Progress;
}

/** What follows a last hint. Each front end adds how to see the solution and how to move on. */
export interface StuckAdvice {
  readonly text: string;
  readonly offersSolution: boolean;
}

/** Says why the learner can't see the reference solution yet, or returns null if they can. */
export function describeSolutionLock(
  id: string,
  text: Hints,
  { outline, progress }: Course,
): string | null {
  if (hasPassed(progress, id)) return null;
  if (findAssignmentOf(outline, id))
    return t('This exercise is assigned, so its solution unlocks once you pass.');
  const revealed = exerciseProgress(progress, id).hints;
  return text?.hints.some(({ group, levels }) => (revealed[group] ?? 0) >= levels.length)
    ? null
    : t("The solution unlocks once you pass, or after a step's last hint.");
}

/** Returns the advice to show below these hints, or null if there are more or the exercise passes. */
export function adviseAfterHints(
  id: string,
  text: Hints,
  { group, revealed }: OpenHints,
  { outline, progress }: Course,
): StuckAdvice | null {
  if (revealed < getGroupHints(text, group).length || isPassing(progress, id)) return null;
  const offersSolution = !findAssignmentOf(outline, id);
  const isLastStep = getExerciseSteps(lookUpExercise(outline, id)!).at(-1)!.groups.includes(group);
  const sentences = [
    offersSolution
      ? t(
          "Still stuck? It's fine to read the reference solution, or to move on and come back later.",
        )
      : t('Still stuck? This exercise is assigned, so ask your teacher.'),
    isLastStep ? '' : t('Later steps can pass while this one fails, unless they rely on its code.'),
  ];
  return { text: joinSentences(sentences), offersSolution };
}
