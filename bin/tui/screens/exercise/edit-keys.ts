import { msg } from '../../../../text/messages.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import { getEditTarget } from './edit-target.ts';
import type { ExerciseKeyContext } from './exercise-key-context.ts';
import type { ExerciseState } from './exercise-state.ts';

/**
 * The keys that open the editor. The tmux pane has its own key, because an 80x24 window leaves it
 * only six rows, which is too few to make it the default.
 */
export const editKeys: readonly KeyBinding<ExerciseState, ExerciseKeyContext>[] = [
  {
    keys: ['e'],
    description: msg('Open your file in your editor'),
    footer: ({ done }) => ({ rank: done ? 6 : 2, label: msg('key::edit') }),
    disabledReason: ifNoEditor,
    press: (state, context) => ({
      state: { ...state, expectsVerdict: context.editorInTerminal() },
      effects: [{ effect: 'edit', exercise: state.id, place: getEditTarget(state, context) }],
    }),
  },
  {
    keys: ['E'],
    description: msg('Open your file in a tmux pane next to the verdict'),
    disabledReason: (keyContext) =>
      ifNoEditor(keyContext) ||
      (!keyContext.hasPanes && msg("The course isn't running inside tmux. Press e to edit.")),
    press: (state, context) => ({
      state,
      effects: [
        { effect: 'edit', exercise: state.id, place: getEditTarget(state, context), inPane: true },
      ],
    }),
  },
];

function ifNoEditor({ hasEditor }: ExerciseKeyContext): DisabledReason {
  return !hasEditor && msg('No editor found. Set VISUAL or EDITOR, for example EDITOR=vim.');
}
