import type { EvaluatedStep } from '../../../../grader/index.ts';
import { plainText } from '../../../../text/index.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/world.ts';
import { positionAt } from '../../text/page.ts';
import { type SearchAction, seekWords } from '../../text/page-search.ts';
import { exercisePages } from './exercise-pages.ts';
import { type ExerciseAction, type ExerciseState, updateExercise } from './exercise-state.ts';
import { stepAtHand } from './step-at-hand.ts';

/** Searches the brief. */
export function searchBrief(
  state: ExerciseState,
  context: ScreenContext,
  search: SearchAction,
): Outcome<ExerciseState> {
  return actInBrief(state, context, { type: 'search', search });
}

/** The exercise after an action that can move its brief; where it is read is kept. */
export function actInBrief(
  before: ExerciseState,
  context: ScreenContext,
  action: ExerciseAction,
): Outcome<ExerciseState> {
  const state = updateExercise(before, action, exercisePages(before, context));
  const { position } = state.reading;
  if (position === before.reading.position) return { state };
  return { state, effects: [{ effect: 'keep-brief', exercise: state.id, position }] };
}

/**
 * Turns the brief to the step at hand when that is another one than `before`: what the earlier steps ask for is done. A
 * reader who has scrolled is left alone until then.
 */
export function turnToStep(
  state: ExerciseState,
  before: EvaluatedStep | undefined,
  context: ScreenContext,
): ExerciseState {
  const step = stepAtHand(state);
  if (!state.text || !step || step.number === (before?.number ?? 1)) return state;
  const { brief } = exercisePages(state, context);
  const line = brief.lines.findIndex((row) => plainText(row).startsWith(`${step.title} (step `));
  if (line < 0) return state;
  return { ...state, reading: { ...state.reading, position: positionAt(line, brief) } };
}

/** An exercise that was opened for some words shows them in its brief, once that is read. */
export function showSoughtWords(state: ExerciseState, context: ScreenContext): ExerciseState {
  if (!state.text || state.seek === null) return state;
  const reading = seekWords(state.reading, state.seek, exercisePages(state, context).brief);
  return { ...state, reading, pane: 'brief', seek: null };
}
