import type { ResultRecord } from '../../ports.ts';
import type { ScreenContext } from '../../session/world.ts';
import type { Reducers } from '../screen.ts';
import { applyPendingSearch, scrollToCurrentStep } from './brief-reading.ts';
import { exercisePages } from './exercise-pages.ts';
import {
  createExerciseState,
  type ExerciseState,
  foldsOf,
  type Pictured,
  type Sheet,
  showGrading,
} from './exercise-state.ts';
import { readBySteps } from './record-by-steps.ts';
import { startsWithPicture } from './starts-with-picture.ts';
import { stepAtHand } from './step-at-hand.ts';
import type { Folds } from './verdict/fold-page.ts';
import { failsIn, showFailure } from './verdict/fold-page.ts';

/** Updates the exercise screen in response to actions from the disk and the grader. */
export const exerciseReducers: Reducers<ExerciseState> = {
  'exercise-read': ({ id, reading, seek, pane, picture }, { text, record, canUndo }, context) => {
    const byStep = readBySteps(record, context);
    const opened = { ...createExerciseState(id, byStep.record), steps: byStep.steps, picture };
    const initialPane = startsWithPicture(id) ? 'verdict' : opened.pane;
    const loaded = { ...opened, text, canUndo, reading, seek, pane: record ? pane : initialPane };
    const isAtTop = reading.position.block === 0 && reading.position.line === 0;
    return applyPendingSearch(
      isAtTop ? scrollToCurrentStep(loaded, undefined, context) : loaded,
      context,
    );
  },
  'text-read': (state, { text }) => ({ ...state, text }),
  pictured: (state, { moment }) => ({ ...state, picture: moment }),
  'undo-changed': (state, { canUndo }) => ({ ...state, canUndo }),
  'grading-started': (state) => ({ ...state, grading: 'started' }),
  'grading-took-long': showGrading,
  graded: (state, { record, focusVerdict }, context) =>
    showVerdict(state, record, focusVerdict, context),
  'not-begun': (state) => ({
    ...state,
    record: null,
    steps: [],
    picture: previewAfterGrading(state, true),
    grading: 'no',
    trouble: null,
    folds: foldsOf(null),
  }),
  'grading-failed': (state, { error }) => ({ ...state, grading: 'no', trouble: error }),
  'diff-made': (state, { against, lines }) => openOverlay(state, { kind: 'diff', against, lines }),
  'solution-read': (state, { text }) => openOverlay(state, { kind: 'solution', text }),
  'trace-made': (state, { trace }) => openOverlay(state, { kind: 'trace', ...trace }),
};

function openOverlay(state: ExerciseState, sheet: Sheet): ExerciseState {
  return { ...state, sheet, sheetTop: 0 };
}

/** Stores a new verdict, and focuses the verdict pane if `focusVerdict` is set. */
function showVerdict(
  state: ExerciseState,
  graded: ResultRecord,
  focusVerdict: boolean,
  context: ScreenContext,
): ExerciseState {
  const { record, steps } = readBySteps(graded, context);
  if (addsTypeErrors(state, graded)) return { ...state, record, steps };
  const updated: ExerciseState = {
    ...state,
    record,
    steps,
    picture: previewAfterGrading(state, graded.tests.length > 0),
    grading: 'no',
    trouble: null,
    folds: foldsAfterGrading(state.folds, record!),
    pane: focusVerdict ? 'verdict' : state.pane,
    unseen: state.unseen || (focusVerdict && state.sheet !== null),
  };
  const scrolled = scrollToCurrentStep(updated, stepAtHand(state), context);
  // Don't scroll to the failure if there is a preview, because the preview changes first and should
  // stay visible.
  if (startsWithPicture(state.id)) return scrolled;
  return {
    ...scrolled,
    folds: showFailure(scrolled.folds, exercisePages(scrolled, context).verdict),
  };
}

/**
 * Returns whether `graded` only adds type errors to the current verdict. That isn't a new grading,
 * so nothing should move.
 */
function addsTypeErrors({ record, grading }: ExerciseState, graded: ResultRecord): boolean {
  const isSameFile = record?.submission.hash === graded.submission.hash;
  return grading === 'no' && isSameFile && !record?.typeErrors && graded.typeErrors !== null;
}

/**
 * Returns the simulation preview to keep. After a save, it's marked stale, because it shows the
 * previous version of the file.
 */
function previewAfterGrading(
  { picture, grading }: ExerciseState,
  canRun: boolean,
): Pictured | null {
  if (!picture || !canRun) return null;
  return grading === 'no' ? picture : { ...picture, isOld: true };
}

/**
 * Expands the first failure after every save. Other expanded entries stay open while they still
 * fail.
 */
function foldsAfterGrading(folds: Folds, record: ResultRecord): Folds {
  const initial = foldsOf(record);
  const stillFailing = folds.unfolded.filter((id) => failsIn(record, id));
  return { ...initial, unfolded: [...new Set([...initial.unfolded, ...stillFailing])] };
}
