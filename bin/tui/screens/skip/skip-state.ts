import { findStepToSkip, type PathStep, type StepRef } from '../../../../learner/index.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';

export interface SkipState {
  readonly kind: 'skip';
  readonly step: PathStep;
}

/** Opens the question if leaving `from` would skip it, and returns null otherwise. */
export function askBeforeSkipping<State>(
  state: State,
  { outline, progress }: ScreenContext,
  from: StepRef,
): Outcome<State> | null {
  const step = findStepToSkip(outline, progress, from);
  if (!step) return null;
  const screen: SkipState = { kind: 'skip', step };
  return { state, navigation: { to: 'screen', screen } };
}
