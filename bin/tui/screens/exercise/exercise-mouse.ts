import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { clampTop, positionAt, topLineAt } from '../../text/page.ts';
import type { MouseHandlers } from '../screen.ts';
import { updateReading } from './brief-reading.ts';
import { briefPage, overlayPage, verdictPage } from './exercise-pages.ts';
import { choosePane, closeOverlay, type ExerciseState, openOverlay } from './exercise-state.ts';
import { focusDiff, selectVersion } from './version-keys.ts';

/** Mouse handlers for the exercise screen. Clicking a tab or a verdict entry closes any overlay. */
export const exerciseMouse: MouseHandlers<ExerciseState> = {
  focus: (state, pane) =>
    state.overlay ? focusDiff(state, pane === 'diff') : showPane(state, pane),
  onClick: {
    tab: (state, _, pane) => ({ state: showPane(state, pane) }),
    term: (state, _, term) => ({ state: openOverlay(state, { kind: 'term', term }) }),
    version: (state, _, index) => selectVersion(state, Number(index)),
    remark: (state, _, selected) => ({
      state: { ...showPane(state, 'verdict'), folds: { ...state.folds, selected } },
    }),
  },
  scroll,
};

function showPane(state: ExerciseState, pane: string): ExerciseState {
  return choosePane(closeOverlay(state), pane === 'brief' ? 'brief' : 'verdict');
}

/** Scrolls by lines, even in the verdict, where the keys jump from entry to entry. */
function scroll(
  state: ExerciseState,
  context: ScreenContext,
  lines: number,
): Outcome<ExerciseState> {
  const { folds, reading, overlayTop } = state;
  if (state.overlay?.kind === 'versions' && !state.overlay.isDiffFocused)
    return selectVersion(state, state.overlay.selected + lines);
  if (state.overlay)
    return {
      state: { ...state, overlayTop: clampTop(overlayTop + lines, overlayPage(state, context)) },
    };
  if (state.pane === 'verdict') {
    const verdict = verdictPage(state, context);
    const top = clampTop(clampTop(folds.top, verdict) + lines, verdict);
    return { state: { ...state, folds: { ...folds, top } } };
  }
  const brief = briefPage(state, context);
  const position = positionAt(topLineAt(reading.position, brief) + lines, brief);
  return updateReading(state, { ...reading, position });
}
