import { msg } from '../../../../text/messages.ts';
import { moveIndex } from '../../components/list.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import { listKeys } from '../../input/move-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { Movement } from '../../text/page.ts';
import { moveFocused } from './brief-reading.ts';
import type { ExerciseKeyContext } from './exercise-key-context.ts';
import { exerciseLayout, versionListHeight } from './exercise-layout.ts';
import { type ExerciseState, getSelectedVersion } from './exercise-state.ts';
import { requestReset } from './reset-keys.ts';
import { messages } from './wording.ts';

/** Opens the list of saved versions. */
export const versionsKey: KeyBinding<ExerciseState, ExerciseKeyContext> = {
  keys: ['v'],
  description: msg('Browse and restore saved versions of your code'),
  press: (state) => ({ state, effects: [{ effect: 'read-versions', exercise: state.id }] }),
};

/** The bindings that move through the saved versions and restore one. */
export const versionListKeys: readonly KeyBinding<ExerciseState, ExerciseKeyContext>[] = [
  ...listKeys(move),
  {
    keys: ['enter'],
    description: msg('Restore the selected version (your files are saved first)'),
    footer: { rank: 1, label: msg('version::restore') },
    disabledReason: (keyContext) =>
      ifNoVersions(keyContext) ||
      (keyContext.version?.isCurrent === true && messages.isCurrentVersion),
    press: (state) => requestReset(state, { version: getSelectedVersion(state)!.id }),
  },
  {
    keys: ['tab', 'shift+tab'],
    description: msg('Switch between the list and the changes'),
    footer: ({ isDiffFocused }) => ({
      rank: 2,
      label: isDiffFocused ? msg('version::list') : msg('version::changes'),
    }),
    disabledReason: ifNoVersions,
    press: (state) => ({
      state: focusDiff(state, state.overlay?.kind === 'versions' && !state.overlay.isDiffFocused),
    }),
  },
];

function ifNoVersions({ version }: ExerciseKeyContext): DisabledReason {
  return !version && msg('There are no saved versions yet.');
}

/** Focuses either the diff or the list, if the saved versions are showing. */
export function focusDiff(state: ExerciseState, isDiffFocused: boolean): ExerciseState {
  const { overlay } = state;
  return overlay?.kind === 'versions'
    ? { ...state, overlay: { ...overlay, isDiffFocused } }
    : state;
}

/** Selects the version at `index`, or the nearest one, and loads its diff. */
export function selectVersion(state: ExerciseState, index: number): Outcome<ExerciseState> {
  const { overlay, id } = state;
  if (overlay?.kind !== 'versions') return { state };
  const selected = Math.max(0, Math.min(index, overlay.versions.length - 1));
  if (selected === overlay.selected) return { state };
  return {
    state: { ...state, overlay: { ...overlay, selected, lines: null }, overlayTop: 0 },
    effects: [{ effect: 'diff-version', exercise: id, version: overlay.versions[selected]!.id }],
  };
}

function move(state: ExerciseState, context: ScreenContext, to: Movement): Outcome<ExerciseState> {
  const { overlay } = state;
  if (overlay?.kind !== 'versions' || overlay.isDiffFocused) return moveFocused(state, context, to);
  const { length } = overlay.versions;
  const height = versionListHeight(exerciseLayout(context), length);
  return selectVersion(state, moveIndex(to, overlay.selected, { length, height }));
}
