// Replacing an exercise's files with the stub, an undo or a saved version. Each is reviewed first,
// and goes ahead unless the review has warnings. Only a reset to the stub always asks.
import type { ResetTarget } from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { appKeys } from '../../input/app-keys.ts';
import { confirmKeymap } from '../../input/confirm-keymap.ts';
import type { KeyBinding, Keymap } from '../../input/key-binding.ts';
import { listKeys } from '../../input/move-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import { moveFocused } from './brief-reading.ts';
import type { ExerciseKeyContext } from './exercise-key-context.ts';
import { closeOverlay, type ExerciseState } from './exercise-state.ts';

/** Starts the review of a reset. */
export function requestReset(state: ExerciseState, target: ResetTarget): Outcome<ExerciseState> {
  const request = { target };
  return {
    state: { ...state, reset: { request, isAccepted: target !== 'stub', isReviewed: false } },
    effects: [{ effect: 'review-reset', exercise: state.id, request }],
  };
}

export const resetKeys: readonly KeyBinding<ExerciseState, ExerciseKeyContext>[] = [
  {
    keys: ['R'],
    description: msg('Reset to the stub (your file is backed up first)'),
    press: (state) => requestReset(state, 'stub'),
  },
  {
    keys: ['u'],
    description: msg('Undo the last reset'),
    disabledReason: ({ canUndo }) =>
      !canUndo && msg('Nothing to undo. Press v to see your saved versions.'),
    press: (state) => requestReset(state, 'undo'),
  },
];

/** The bindings for confirming a reset to the stub. An early yes waits for the review. */
export const confirmResetKeymap = confirmKeymap<ExerciseState>(
  (state) =>
    state.reset!.isReviewed
      ? { state, effects: [{ effect: 'reset', exercise: state.id, target: 'stub' }] }
      : { state: { ...state, reset: { ...state.reset!, isAccepted: true } } },
  (state) => (state.reset?.isAccepted ? state : { ...state, reset: null }),
);

/** The bindings while a review is running or shows its warnings. Enter is never a yes here. */
export const reviewKeymap: Keymap<ExerciseState, ExerciseKeyContext> = {
  title: msg('Before your files are replaced'),
  ignoresUnboundKeys: true,
  keys: [
    {
      keys: ['y'],
      description: msg('Yes, continue despite the warnings'),
      footer: { rank: 1, label: msg('key::yes') },
      disabledReason: ({ overlay, canAccept }) => {
        if (overlay !== 'warnings') return msg('Still checking. Press Esc to cancel.');
        return !canAccept && msg('Read the warnings first, then press y again.');
      },
      press: acceptWarnings,
    },
    {
      keys: ['esc', 'n'],
      description: msg('No'),
      footer: ({ overlay }) => ({
        rank: 1,
        label: overlay === 'warnings' ? msg('key::no') : msg('key::cancel'),
      }),
      press: cancelReset,
    },
    ...listKeys(moveFocused),
    ...appKeys,
  ],
};

function acceptWarnings(state: ExerciseState): Outcome<ExerciseState> {
  if (state.overlay?.kind !== 'warnings') return { state };
  return {
    state: closeOverlay(state),
    effects: [{ effect: 'reset', exercise: state.id, target: state.overlay.request.target }],
  };
}

/** Cancels a reset, and returns to the list of saved versions if it started there. */
function cancelReset(state: ExerciseState): Outcome<ExerciseState> {
  const message = t('Nothing was changed.');
  if (state.overlay?.kind !== 'warnings') return { state: { ...state, reset: null }, message };
  const { target } = state.overlay.request;
  return {
    state: closeOverlay(state),
    message,
    effects:
      typeof target === 'string'
        ? []
        : [{ effect: 'read-versions', exercise: state.id, ...target }],
  };
}
