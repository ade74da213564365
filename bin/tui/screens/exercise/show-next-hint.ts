import { exerciseProgress } from '../../../../learner/index.ts';
import { getGroupHints, requestHint, suggestHintGroup } from '../../../../presenter/index.ts';
import { save } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { topLineAt } from '../../text/page.ts';
import { overlayPage } from './exercise-pages.ts';
import type { ExerciseState } from './exercise-state.ts';
import { groupFoldId, isSelected } from './verdict/fold-page.ts';

/**
 * Handles `h`. The first press shows the hints already revealed for the relevant group, and each
 * further press reveals one more. Either way, it scrolls to the newest hint.
 */
export function showNextHint(state: ExerciseState, context: ScreenContext): Outcome<ExerciseState> {
  const open = state.overlay?.kind === 'hints' ? state.overlay : null;
  const group = open?.group ?? findHintGroup(state);
  if (group === undefined) return { state };
  const alreadyRevealed = exerciseProgress(context.progress, state.id).hints[group] ?? 0;
  const { revealed } = requestHint(state.text, { group, revealed: alreadyRevealed }, open);
  const overlay = { kind: 'hints', group, revealed } as const;
  const effects =
    revealed > alreadyRevealed
      ? [save((progress) => progress.saveHint(state.id, group, revealed))]
      : [];
  const page = overlayPage({ ...state, overlay }, context);
  const overlayTop = topLineAt({ block: revealed - 1, line: 0 }, page);
  return { state: { ...state, overlay, overlayTop }, effects };
}

/** Returns the group that `h` should help with. The selected one wins, even if it has no hints. */
function findHintGroup(state: ExerciseState): string | undefined {
  return selectedGroup(state) ?? suggestHintGroup(state.text, state.record);
}

function selectedGroup({ record, folds }: ExerciseState): string | undefined {
  return record?.tests.find(
    (test) => isSelected(test, folds) || groupFoldId(test.group) === folds.selected,
  )?.group;
}

/** Returns the group that `h` would help with if it has no hints, or else null. */
export function findGroupWithoutHints(state: ExerciseState): string | null {
  const group = findHintGroup(state);
  return group === undefined || getGroupHints(state.text, group).length > 0 ? null : group;
}
