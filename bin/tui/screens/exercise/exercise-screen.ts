import { exerciseProgress } from '../../../../learner/index.ts';
import { msg } from '../../../../text/messages.ts';
import { searchKeymap } from '../../input/search-keys.ts';
import type { Screen } from '../screen.ts';
import { applyPendingSearch, searchBrief } from './brief-reading.ts';
import { type ExerciseKeyContext, getExerciseKeyContext } from './exercise-key-context.ts';
import { exerciseKeys, overlayKeys, versionsOverlayKeys } from './exercise-keys.ts';
import { exerciseMouse } from './exercise-mouse.ts';
import { exerciseReducers } from './exercise-reducers.ts';
import { createExerciseState, type ExerciseState } from './exercise-state.ts';
import { exerciseView } from './exercise-view.ts';
import { confirmResetKeymap, reviewKeymap } from './reset-keys.ts';

type ExerciseMode = 'exercise' | 'sheet' | 'versions' | 'review' | 'confirm' | 'search';

/**
 * Shows an exercise's brief and verdict, with overlays for hints, diffs, the solution and so on.
 */
export const exerciseScreen: Screen<ExerciseState, ExerciseKeyContext, ExerciseMode> = {
  kind: 'exercise',
  modes: {
    exercise: { title: msg('Exercise'), keys: exerciseKeys },
    sheet: { title: msg('Hints, changes, solution, guide'), keys: overlayKeys },
    versions: { title: msg('Saved versions'), keys: versionsOverlayKeys },
    review: reviewKeymap,
    confirm: confirmResetKeymap,
    search: searchKeymap(searchBrief, ({ reading }) => reading.search?.query),
  },
  mode: ({ reset, reading, overlay }) => {
    if (reset) return reset.isAccepted ? 'review' : 'confirm';
    if (overlay?.kind === 'warnings') return 'review';
    if (overlay?.kind === 'versions') return 'versions';
    if (reading.search?.typing) return 'search';
    return overlay ? 'sheet' : 'exercise';
  },
  keyContext: getExerciseKeyContext,
  open: (id, { progress }, place) => {
    const state = createExerciseState(id, null, exerciseProgress(progress, id).brief);
    return { ...state, pane: place?.pane ?? state.pane };
  },
  initialEffects: ({ id }) => [{ effect: 'read-exercise', id }],
  scrollToText: (state, pendingSearch, context) =>
    applyPendingSearch({ ...state, pendingSearch }, context),
  acceptsAction: ({ id }, action) => 'exercise' in action && action.exercise === id,
  reducers: exerciseReducers,
  foreground: ({ kind, id, pane }) => ({
    item: { kind, id },
    place: { screen: kind, id, pane },
    watchedExercise: id,
  }),
  view: exerciseView,
  mouse: exerciseMouse,
};
