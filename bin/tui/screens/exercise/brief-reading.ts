import {
  type EvaluatedStep,
  parseStepNumber,
  translateStepTitle,
} from '../../../../grader/index.ts';
import { getFocusedStep } from '../../../../presenter/index.ts';
import { plainText } from '../../../../text/index.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { type Movement, positionAt } from '../../text/page.ts';
import { type SearchAction, scrollToPhrase } from '../../text/page-search.ts';
import { exercisePages } from './exercise-pages.ts';
import { type ExerciseAction, type ExerciseState, exerciseReducer } from './exercise-state.ts';

export function searchBrief(
  state: ExerciseState,
  context: ScreenContext,
  search: SearchAction,
): Outcome<ExerciseState> {
  return applyBriefAction(state, context, { type: 'search', search });
}

/** Moves in the overlay, or else in the focused pane. */
export function moveFocused(
  state: ExerciseState,
  context: ScreenContext,
  to: Movement,
): Outcome<ExerciseState> {
  return applyBriefAction(state, context, { type: 'move', to });
}

/** Applies an action that may scroll the brief, and saves the reading position if it changed. */
function applyBriefAction(
  before: ExerciseState,
  context: ScreenContext,
  action: ExerciseAction,
): Outcome<ExerciseState> {
  const state = exerciseReducer(before, action, exercisePages(before, context));
  const { position } = state.reading;
  if (position === before.reading.position) return { state };
  return { state, effects: [{ effect: 'save-brief-position', exercise: state.id, position }] };
}

/**
 * Scrolls the brief to the current step if that differs from `previousStep`, since the earlier
 * steps are done. Until then, the reader's scroll position is left alone.
 */
export function scrollToCurrentStep(
  state: ExerciseState,
  previousStep: EvaluatedStep | undefined,
  context: ScreenContext,
): ExerciseState {
  const step = getFocusedStep(state);
  if (!state.text || !step || step.number === (previousStep?.number ?? 1)) return state;
  const { brief } = exercisePages(state, context);
  const line = brief.lines.findIndex((row) => isStepHeading(plainText(row), step));
  if (line < 0) return state;
  return { ...state, reading: { ...state.reading, position: positionAt(line, brief) } };
}

/** A translated brief may have either the translated title or the English one. */
function isStepHeading(text: string, { title, number }: EvaluatedStep): boolean {
  return [title, translateStepTitle(title)].some(
    (each) => text.startsWith(each) && parseStepNumber(text.slice(each.length)) === number,
  );
}

/**
 * Scrolls the brief to the search text that the exercise was opened with, once the brief has
 * loaded.
 */
export function applyPendingSearch(state: ExerciseState, context: ScreenContext): ExerciseState {
  if (!state.text || state.pendingSearch === null) return state;
  const reading = scrollToPhrase(
    state.reading,
    state.pendingSearch,
    exercisePages(state, context).brief,
  );
  return { ...state, reading, pane: 'brief', pendingSearch: null };
}
