import { finaleId } from '../../../../cluster/index.ts';
import { type Line, span } from '../../../../text/index.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/world.ts';
import { createSceneState } from '../scene/scene-state.ts';
import { titleFor } from './part-page.ts';
import { createPartState } from './part-state.ts';
import { words } from './wording.ts';

/** Tells that a pass completed a part, and the key that shows it; null when there is nothing to tell. */
export function completedLine(context: ScreenContext): Line | null {
  const { completed } = context;
  return completed && [span(words.completed(titleFor(completed.component, true, context)), 'pass')];
}

/** Shows what a pass completed, and the end of a way with its scene first; null when there is nothing to show. */
export function showCompleted<State>(state: State, context: ScreenContext): Outcome<State> | null {
  const { completed } = context;
  if (!completed) return null;
  const { component } = completed;
  // The end of a way stays what comes next until its page was seen.
  if (component === null)
    return {
      state,
      navigation: { to: 'screen', screen: createSceneState(finaleId, context), closes: 'all' },
    };
  const screen = createPartState(component);
  return {
    state,
    navigation: { to: 'screen', screen, closes: 'all' },
    context: { completed: null },
  };
}

/** Goes back, and tells once more what a pass completed. */
export function leaveCompleted<State>(state: State, context: ScreenContext): Outcome<State> {
  const { completed } = context;
  const leaving = { state, navigation: { to: 'back' } } as const;
  if (!completed) return leaving;
  const { component } = completed;
  const key = component === null ? 'I' : 'i';
  const message = words.seenLater(titleFor(component, true, context), key);
  return { ...leaving, message, context: { completed: component === null ? completed : null } };
}
