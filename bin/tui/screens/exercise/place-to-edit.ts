import { getAwaitedStep, getExerciseSteps } from '../../../../grader/index.ts';
import { findOpenStep } from '../../../../learner/index.ts';
import type { FilePlace, StepRef, TestResult } from '../../ports.ts';
import { lookUpExercise, type ScreenContext } from '../../session/world.ts';
import type { ExerciseState } from './exercise-state.ts';
import { stepAtHand } from './step-at-hand.ts';
import { groupFold, isSelected } from './verdict/fold-page.ts';

/** Where the editor opens: a place of the workspace, or a TODO of the step, or what the file calls by this name, or its beginning. */
export interface PlaceToEdit {
  readonly at: FilePlace | null;
  readonly name: string | null;
  readonly step?: StepRef | undefined;
}

/** At what is selected, if it knows a place; else at what stopped the grading, else at the work of its step. */
export function placeToEdit(
  state: ExerciseState,
  { outline, progress }: ScreenContext,
): PlaceToEdit {
  const { record, folds, steps } = state;
  const selected = (record?.tests ?? []).filter(
    (test) =>
      test.status !== 'passed' &&
      (isSelected(test, folds) || groupFold(test.group) === folds.selected),
  );
  const step =
    steps.find(({ groups }) => groups.includes(selected[0]?.group ?? '')) ?? stepAtHand(state);
  // A test can wait at the `throw` of another step, or say of a later step only that it waits.
  const isOwn = (test: TestResult) =>
    !step || (getAwaitedStep(test)?.startsWith(`step ${step.number}:`) ?? true);
  const known = step?.state === 'later' ? [] : selected;
  const at = known.find((test) => test.at && isOwn(test))?.at ?? record?.problem?.at ?? null;
  // Until tests have run, only the stored progress knows the step.
  const stored = findOpenStep(
    progress,
    state.id,
    getExerciseSteps(lookUpExercise(outline, state.id)!),
  );
  return { at, name: findLastCall(selected[0]), step: step ?? stored };
}

/** `store.put("a") -> 2` is `put`. */
function findLastCall(test: TestResult | undefined): string | null {
  const names = test?.did.flatMap((call) => /^(?:\w+\.)?(\w+)(?:\(| ->| →)/.exec(call)?.[1] ?? []);
  return names?.at(-1) ?? null;
}
