import type { ResultRecord } from '../../ports.ts';
import type { ScreenContext } from '../../session/world.ts';
import type { Reducers } from '../screen.ts';
import { showSoughtWords, turnToStep } from './brief-reading.ts';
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

/** What an open exercise does with news from the disk and from the grader. */
export const exerciseNews: Reducers<ExerciseState> = {
  'exercise-read': ({ id, reading, seek, pane, picture }, { text, record, canUndo }, context) => {
    const stepped = readBySteps(record, context);
    const opened = { ...createExerciseState(id, stepped.record), steps: stepped.steps, picture };
    const first = startsWithPicture(id) ? 'verdict' : opened.pane;
    const read = { ...opened, text, canUndo, reading, seek, pane: record ? pane : first };
    const isAtTop = reading.position.block === 0 && reading.position.line === 0;
    return showSoughtWords(isAtTop ? turnToStep(read, undefined, context) : read, context);
  },
  'text-read': (state, { text }) => ({ ...state, text }),
  pictured: (state, { moment }) => ({ ...state, picture: moment }),
  'undo-changed': (state, { canUndo }) => ({ ...state, canUndo }),
  'grading-started': (state) => ({ ...state, grading: 'started' }),
  'grading-took-long': showGrading,
  graded: (state, { record, turn }, context) => showVerdict(state, record, turn, context),
  'not-begun': (state) => ({
    ...state,
    record: null,
    steps: [],
    picture: pictureAfter(state, true),
    grading: 'no',
    trouble: null,
    folds: foldsOf(null),
  }),
  'grading-failed': (state, { trouble }) => ({ ...state, grading: 'no', trouble }),
  'diff-made': (state, { against, lines }) => openSheet(state, { kind: 'diff', against, lines }),
  'solution-read': (state, { text }) => openSheet(state, { kind: 'solution', text }),
  'trace-made': (state, { trace }) => openSheet(state, { kind: 'trace', ...trace }),
};

function openSheet(state: ExerciseState, sheet: Sheet): ExerciseState {
  return { ...state, sheet, sheetTop: 0 };
}

/** Shows a verdict; with `turn` it comes to the front. */
function showVerdict(
  state: ExerciseState,
  graded: ResultRecord,
  turn: boolean,
  context: ScreenContext,
): ExerciseState {
  const { record, steps } = readBySteps(graded, context);
  if (addsTypeErrors(state, graded)) return { ...state, record, steps };
  const judged: ExerciseState = {
    ...state,
    record,
    steps,
    picture: pictureAfter(state, graded.tests.length > 0),
    grading: 'no',
    trouble: null,
    folds: foldsAfter(state.folds, record!),
    pane: turn ? 'verdict' : state.pane,
    unseen: state.unseen || (turn && state.sheet !== null),
  };
  const shown = turnToStep(judged, stepAtHand(state), context);
  // Where there is a picture, it changes before the words do, so it stays in sight.
  if (startsWithPicture(state.id)) return shown;
  return { ...shown, folds: showFailure(shown.folds, exercisePages(shown, context).verdict) };
}

/** Type errors that come after a verdict are no other grading, so nothing moves. */
function addsTypeErrors({ record, grading }: ExerciseState, graded: ResultRecord): boolean {
  const isSameFile = record?.submission.hash === graded.submission.hash;
  return grading === 'no' && isSameFile && !record?.typeErrors && graded.typeErrors !== null;
}

/** What the file did before is no news of it as it is now. */
function pictureAfter({ picture, grading }: ExerciseState, runs: boolean): Pictured | null {
  if (!picture || !runs) return null;
  return grading === 'no' ? picture : { ...picture, isOld: true };
}

/** The first failure is open after every save. Others that were unfolded stay so while they fail. */
function foldsAfter(folds: Folds, record: ResultRecord): Folds {
  const first = foldsOf(record);
  const left = folds.unfolded.filter((id) => failsIn(record, id));
  return { ...first, unfolded: [...new Set([...first.unfolded, ...left])] };
}
