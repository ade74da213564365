import { msg } from '../../../../text/messages.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import { clampTop } from '../../text/page.ts';
import type { ExerciseKeyContext } from './exercise-key-context.ts';
import { overlayPage } from './exercise-pages.ts';
import { type ExerciseState, openOverlay } from './exercise-state.ts';

/** Opens the guide, with the answer to its question hidden. */
export const guideKey: KeyBinding<ExerciseState, ExerciseKeyContext> = {
  keys: ['o'],
  description: msg('Show the guide to the real code (once you pass)'),
  footer: ({ done }) => ({ rank: done ? 5 : 7, label: msg('key::guide') }),
  disabledReason: ({ hasGuide, overlay, passed }) => {
    if (!hasGuide) return msg('This exercise has no guide.');
    if (overlay === 'guide') return msg("You're already viewing the guide.");
    return !passed && msg('The guide unlocks once your code passes.');
  },
  press: (state) => ({
    state: openOverlay(state, { kind: 'guide', id: state.id, isAnswerShown: false }),
  }),
};

/** Reveals the answer in the open guide and scrolls to it. */
export const answerKey: KeyBinding<ExerciseState, ExerciseKeyContext> = {
  keys: ['a'],
  description: msg("Show the answer to the guide's question"),
  footer: { rank: 1, label: msg('guide::answer') },
  disabledReason: ({ overlay, isAnswerShown }) => {
    if (overlay !== 'guide') return msg('Only guides have a question.');
    return isAnswerShown && msg('The answer is at the end of the guide.');
  },
  press: (state, context) => {
    const promptLine = overlayPage(state, context).lines.length - 1;
    const next = openOverlay(state, { kind: 'guide', id: state.id, isAnswerShown: true });
    return {
      state: { ...next, overlayTop: clampTop(promptLine, overlayPage(next, context)) },
    };
  },
};
