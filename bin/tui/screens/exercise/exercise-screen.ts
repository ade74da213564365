import { searchKeymap } from '../../input/search-keys.ts';
import { exerciseProgress } from '../../session/world.ts';
import type { Screen } from '../screen.ts';
import { applyPendingSearch, searchBrief } from './brief-reading.ts';
import { type ExerciseKeyContext, getExerciseKeyContext } from './exercise-key-context.ts';
import { confirmResetKeys, exerciseKeys, overlayKeys } from './exercise-keys.ts';
import { exerciseMouse } from './exercise-mouse.ts';
import { exercisePicture } from './exercise-picture.ts';
import { exerciseReducers } from './exercise-reducers.ts';
import { createExerciseState, type ExerciseState } from './exercise-state.ts';

type ExerciseMode = 'exercise' | 'sheet' | 'confirm' | 'search';

/** An exercise: its brief, its verdict, and sheets over them. */
export const exerciseScreen: Screen<ExerciseState, ExerciseKeyContext, ExerciseMode> = {
  kind: 'exercise',
  modes: {
    exercise: { title: 'Exercise', keys: exerciseKeys },
    sheet: { title: 'Hints, changes, solution, guide', keys: overlayKeys },
    confirm: { title: 'Confirmation', keys: confirmResetKeys, ignoresUnboundKeys: true },
    search: searchKeymap(searchBrief, ({ reading }) => reading.search?.query),
  },
  mode: ({ confirming, reading, sheet }) => {
    if (confirming) return 'confirm';
    if (reading.search?.typing) return 'search';
    return sheet ? 'sheet' : 'exercise';
  },
  keyContext: getExerciseKeyContext,
  open: (id, { progress }, place) => {
    const state = createExerciseState(id, null, exerciseProgress(progress, id).brief);
    return { ...state, pane: place?.pane ?? state.pane };
  },
  initialEffects: ({ id }) => [{ effect: 'read-exercise', id }],
  scrollToText: (state, seek, context) => applyPendingSearch({ ...state, seek }, context),
  acceptsAction: ({ id }, event) => 'exercise' in event && event.exercise === id,
  reducers: exerciseReducers,
  foreground: ({ kind, id, pane }) => ({
    item: { kind, id },
    place: { screen: kind, id, pane },
    watchedExercise: id,
  }),
  view: exercisePicture,
  mouse: exerciseMouse,
};
