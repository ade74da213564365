import type { KeyBinding } from '../../input/key-binding.ts';
import { clampTop } from '../../text/page.ts';
import type { ExerciseKeyContext } from './exercise-key-context.ts';
import { exercisePages } from './exercise-pages.ts';
import type { ExerciseState } from './exercise-state.ts';

/** Opens the guide, without the answer to its question. */
export const guideKey: KeyBinding<ExerciseState, ExerciseKeyContext> = {
  keys: ['o'],
  description: 'Show the guide to the real code (once you pass)',
  footer: ({ done }) => ({ rank: done ? 5 : 7, label: 'guide' }),
  disabledReason: ({ hasGuide, overlay, passed }) => {
    if (!hasGuide) return 'This exercise has no guide.';
    if (overlay === 'guide') return "You're already viewing the guide.";
    return !passed && 'The guide unlocks once your code passes.';
  },
  press: (state) => ({
    state: { ...state, sheet: { kind: 'guide', id: state.id, isAnswered: false }, sheetTop: 0 },
  }),
};

/** Adds the answer to the open guide, and scrolls to it. */
export const answerKey: KeyBinding<ExerciseState, ExerciseKeyContext> = {
  keys: ['a'],
  description: "Show the answer to the guide's question",
  footer: { rank: 1, label: 'answer' },
  disabledReason: ({ overlay, isAnswerShown }) => {
    if (overlay !== 'guide') return 'Only guides have a question.';
    return isAnswerShown && 'The answer is at the end of the guide.';
  },
  press: (state, context) => {
    const offerAt = exercisePages(state, context).sheet.lines.length - 1;
    const next: ExerciseState = {
      ...state,
      sheet: { kind: 'guide', id: state.id, isAnswered: true },
    };
    return { state: { ...next, sheetTop: clampTop(offerAt, exercisePages(next, context).sheet) } };
  },
};
