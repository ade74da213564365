import {
  type EvaluatedStep,
  parseStepNumber,
  translateStepTitle,
} from '../../../../grader/index.ts';
import { getFocusedStep } from '../../../../presenter/index.ts';
import { plainText } from '../../../../text/index.ts';
import type { ProgressWrite } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { type Movement, moveTop, positionAt, topLineAt } from '../../text/page.ts';
import {
  type ReadingState,
  type SearchAction,
  scrollToPhrase,
  searchReducer,
} from '../../text/page-search.ts';
import { briefPage, overlayPage, verdictPage } from './exercise-pages.ts';
import type { ExerciseState } from './exercise-state.ts';
import { moveSelection } from './verdict/fold-page.ts';

export function searchBrief(
  state: ExerciseState,
  context: ScreenContext,
  search: SearchAction,
): Outcome<ExerciseState> {
  const brief = briefPage(state, context);
  return updateReading(state, searchReducer(state.reading, search, brief));
}

/** Moves in the overlay, or else in the focused pane. */
export function moveFocused(
  state: ExerciseState,
  context: ScreenContext,
  to: Movement,
): Outcome<ExerciseState> {
  const { overlay, overlayTop, pane, folds, reading } = state;
  if (overlay)
    return {
      state: { ...state, overlayTop: moveTop(to, overlayTop, overlayPage(state, context)) },
    };
  if (pane === 'verdict')
    return { state: { ...state, folds: moveSelection(folds, to, verdictPage(state, context)) } };
  const brief = briefPage(state, context);
  const top = moveTop(to, topLineAt(reading.position, brief), brief);
  return updateReading(state, { ...reading, position: positionAt(top, brief) });
}

/** Replaces the brief's scroll position and search, and saves the position if it changed. */
export function updateReading(
  before: ExerciseState,
  reading: ReadingState,
): Outcome<ExerciseState> {
  const state = { ...before, reading };
  if (reading.position === before.reading.position) return { state };
  const write: ProgressWrite = (progress) => progress.saveBriefPosition(state.id, reading.position);
  return { state, effects: [{ effect: 'save-debounced', write }] };
}

/**
 * Scrolls the brief to the current step if that differs from `previousStep`, since the earlier
 * steps are done. Until then, the reader's scroll position is left alone.
 */
export function scrollToCurrentStep(state: ExerciseState, context: ScreenContext): ExerciseState {
  const step = getFocusedStep(state);
  if (!state.text || !step || step.number <= state.shownStep) return state;
  const brief = briefPage(state, context);
  const line = brief.lines.findIndex((row) => isStepHeading(plainText(row), step));
  if (line < 0) return state;
  return {
    ...state,
    shownStep: step.number,
    reading: { ...state.reading, position: positionAt(line, brief) },
  };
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
  const reading = scrollToPhrase(state.reading, state.pendingSearch, briefPage(state, context));
  return { ...state, reading, pane: 'brief', pendingSearch: null };
}
