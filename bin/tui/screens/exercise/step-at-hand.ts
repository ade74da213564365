import { type EvaluatedStep, getCurrentStep } from '../../../../grader/index.ts';
import type { ExerciseState } from './exercise-state.ts';
import { firstFailure } from './verdict/fold-page.ts';

/** The step that headline and brief are about: that of the failure which is shown first, else the next one. */
export function stepAtHand({
  record,
  steps,
}: Pick<ExerciseState, 'record' | 'steps'>): EvaluatedStep | undefined {
  const failure = record && firstFailure(record);
  return (
    steps.find(({ groups }) => failure && groups.includes(failure.group)) ?? getCurrentStep(steps)
  );
}
