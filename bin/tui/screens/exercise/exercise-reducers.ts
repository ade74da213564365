import { hasTraps } from '../../../../grader/index.ts';
import {
  evaluateBySteps,
  firstFailure,
  getFocusedStep,
  startsWithPreview,
} from '../../../../presenter/index.ts';
import type { ResultRecord } from '../../ports.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { Reducers } from '../screen.ts';
import { applyPendingSearch, scrollToCurrentStep } from './brief-reading.ts';
import { exerciseLayout } from './exercise-layout.ts';
import { verdictPage } from './exercise-pages.ts';
import {
  closeOverlay,
  createExerciseState,
  type ExerciseState,
  initialFolds,
  openOverlay,
  type SimulationPreview,
  showGradingIndicator,
} from './exercise-state.ts';
import type { FoldState } from './verdict/fold-page.ts';
import { foldHasFailure, scrollToFailure } from './verdict/fold-page.ts';

/**
 * Updates the exercise screen in response to actions from the disk and the grader. `pictured`
 * delivers a preview, which is a picture of the learner's code running in a simulation. `not-begun`
 * means that the file is still the unchanged stub, so there's no verdict to show. An exercise is
 * solved in steps, and `evaluateBySteps` masks the failures of later ones.
 */
export const exerciseReducers: Reducers<ExerciseState> = {
  'exercise-read': (
    { id, reading, pendingSearch, pane, preview },
    { text, record, canUndo },
    context,
  ) => {
    const byStep = evaluateBySteps(record, context);
    const opened = { ...createExerciseState(id, byStep.record), steps: byStep.steps, preview };
    const initialPane = startsWithPreview(id) ? 'verdict' : opened.pane;
    const loaded = {
      ...opened,
      text,
      canUndo,
      reading,
      pendingSearch,
      pane: record ? pane : initialPane,
    };
    const isAtTop = reading.position.block === 0 && reading.position.line === 0;
    return applyPendingSearch(
      isAtTop
        ? scrollToCurrentStep(loaded, context)
        : { ...loaded, shownStep: getFocusedStep(loaded)?.number ?? 1 },
      context,
    );
  },
  'text-read': (state, { text }) => ({ ...state, text }),
  'preview-ready': (state, { moment }) => ({ ...state, preview: moment }),
  'symptom-changed': (state, { symptom }) => ({ ...state, symptom }),
  'versions-read': (state, { versions, selected }) =>
    state.overlay?.kind === 'versions'
      ? { ...state, overlay: { ...state.overlay, versions, selected, lines: null } }
      : openOverlay(state, {
          kind: 'versions',
          versions,
          selected,
          lines: null,
          isDiffFocused: false,
        }),
  'version-diff-ready': (state, { lines }) =>
    state.overlay?.kind === 'versions' ? { ...state, overlay: { ...state.overlay, lines } } : state,
  'reset-reviewed': (state, { warnings }) => applyReview(state, warnings),
  'review-failed': (state) => ({ ...state, reset: null }),
  'warnings-seen': (state, { request }) =>
    state.overlay?.kind === 'warnings' && state.overlay.request === request
      ? { ...state, overlay: { ...state.overlay, canAccept: true } }
      : state,
  'reset-done': (state, { canUndo }) => closeOverlay({ ...state, canUndo }),
  'grading-started': (state) => ({ ...state, grading: 'started' }),
  'grading-slow': showGradingIndicator,
  graded: (state, { record, focusVerdict }, context) =>
    showVerdict(state, record, focusVerdict, context),
  'stub-graded': (state) => ({
    ...state,
    record: null,
    syntaxError: null,
    shownStep: 1,
    steps: [],
    preview: previewAfterGrading(state, true),
    grading: 'no',
    error: null,
    folds: initialFolds(null),
  }),
  'grading-failed': (state, { error }) => ({ ...state, grading: 'no', error }),
  'diff-ready': (state, { against, lines }) => openOverlay(state, { kind: 'diff', against, lines }),
  'solution-read': (state, { text }) => openOverlay(state, { kind: 'solution', text }),
  'trace-ready': (state, { trace }) => openOverlay(state, { kind: 'trace', ...trace }),
};

/** Shows the warnings. Without any, the reset stays pending only if it still needs a yes. */
function applyReview(state: ExerciseState, warnings: readonly string[]): ExerciseState {
  if (!state.reset) return state;
  const { request, isAccepted } = state.reset;
  if (warnings.length > 0)
    return openOverlay(
      { ...state, reset: null },
      { kind: 'warnings', request, warnings, canAccept: false },
    );
  return { ...state, reset: isAccepted ? null : { ...state.reset, isReviewed: true } };
}

/** An editor may save at any moment, so a save doesn't cover the brief while it's being read. */
function coversBrief(state: ExerciseState, graded: ResultRecord, context: ScreenContext): boolean {
  const { block, line } = state.reading.position;
  const isJustOpened = !state.hasChosenPane && block === 0 && line === 0;
  const isReading =
    state.pane === 'brief' && (!isJustOpened || graded.problem) && !context.screenReader;
  return !isReading || state.expectsVerdict || graded.status === 'passed';
}

/** Nor does half a line replace the failure that the learner is working on. */
function keepsFailure(state: ExerciseState, graded: ResultRecord): boolean {
  const hasFailure = state.record !== null && firstFailure(state.record) !== undefined;
  return hasFailure && graded.problem?.kind === 'syntax' && !state.expectsVerdict;
}

/** Stores a new verdict. If `focusVerdict` is set, it's also shown or announced. */
function showVerdict(
  state: ExerciseState,
  graded: ResultRecord,
  focusVerdict: boolean,
  context: ScreenContext,
): ExerciseState {
  const { record, steps } = evaluateBySteps(graded, context);
  if (addsTypeErrors(state, graded)) return { ...state, record, steps };
  // The same syntax error arrives again with its explanation.
  if (state.syntaxError && state.grading === 'no' && !focusVerdict) return state;
  if (focusVerdict && keepsFailure(state, graded))
    return { ...state, grading: 'no', error: null, syntaxError: graded.problem };
  const isShown = focusVerdict && coversBrief(state, graded, context);
  const isCovered = state.overlay !== null || !(isShown || exerciseLayout(context).sideBySide);
  const updated: ExerciseState = {
    ...state,
    syntaxError: null,
    expectsVerdict: state.expectsVerdict && !focusVerdict,
    record,
    steps,
    preview: previewAfterGrading(state, graded.tests.length > 0),
    grading: 'no',
    error: null,
    folds: foldsAfterGrading(state.folds, record!),
    pane: isShown ? 'verdict' : state.pane,
    hasUnseenVerdict: focusVerdict ? isCovered : state.hasUnseenVerdict,
  };
  const scrolled = scrollToCurrentStep(updated, context);
  // Don't scroll to the failure if there is a preview, because the preview changes first and should
  // stay visible.
  if (startsWithPreview(state.id)) return scrolled;
  return {
    ...scrolled,
    folds: scrollToFailure(scrolled.folds, verdictPage(scrolled, context)),
  };
}

/**
 * Returns whether `graded` only adds type errors to the current verdict. That isn't a new grading,
 * so nothing should move.
 */
function addsTypeErrors({ record, grading }: ExerciseState, graded: ResultRecord): boolean {
  const isSameFile = record?.submission.hash === graded.submission.hash;
  return (
    grading === 'no' &&
    isSameFile &&
    !record?.typeErrors &&
    (graded.typeErrors !== null || hasTraps(graded))
  );
}

/**
 * Returns the simulation preview to keep. After a save, it's marked stale, because it shows the
 * previous version of the file.
 */
function previewAfterGrading(
  { preview, grading }: ExerciseState,
  canRun: boolean,
): SimulationPreview | null {
  if (!preview || !canRun) return null;
  return grading === 'no' ? preview : { ...preview, isStale: true };
}

/**
 * Expands the first failure after every save. Other expanded entries stay open while they still
 * fail.
 */
function foldsAfterGrading(folds: FoldState, record: ResultRecord): FoldState {
  const initial = initialFolds(record);
  const stillFailing = folds.expanded.filter((id) => foldHasFailure(record, id));
  return { ...initial, expanded: [...new Set([...initial.expanded, ...stillFailing])] };
}
