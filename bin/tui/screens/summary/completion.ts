import { finaleId } from '../../../../cluster/index.ts';
import { createSceneState } from '../../../../presenter/index.ts';
import { type Line, span } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { summaryTitle } from './summary-page.ts';
import { createSummaryState } from './summary-state.ts';

/**
 * Announces that a pass just completed a component, and which key moves on. Returns null if
 * nothing was completed.
 */
export function completionNotice(context: ScreenContext): Line | null {
  const { completed } = context;
  if (!completed) return null;
  const title = summaryTitle(completed.component, true, context);
  const text =
    completed.component === null
      ? t('{title}. Press ] to continue.', { title })
      : t('{title}. Press ] for a summary.', { title });
  return [span(text, 'pass')];
}

/**
 * Opens the summary of what a pass just completed. The end of the core path or the course starts
 * with the final scene. Returns null if nothing was completed.
 */
export function openCompletionSummary<State>(
  state: State,
  context: ScreenContext,
): Outcome<State> | null {
  const { completed } = context;
  if (!completed) return null;
  const { component } = completed;
  // Leave `completed` set, so that the summary stays the next step until it has been seen.
  if (component === null)
    return {
      state,
      navigation: { to: 'screen', screen: createSceneState(finaleId, context), closes: 'all' },
    };
  const screen = createSummaryState(component);
  return {
    state,
    navigation: { to: 'screen', screen, closes: 'all' },
    context: { completed: null },
  };
}

/** Goes back, with a reminder of what a pass just completed. */
export function goBackWithReminder<State>(state: State, context: ScreenContext): Outcome<State> {
  const { completed } = context;
  const leaving = { state, navigation: { to: 'back' } } as const;
  if (!completed) return leaving;
  const { component } = completed;
  const key = component === null ? 'I' : 'i';
  const message = t('{title}. Press {key} on the map for a summary.', {
    title: summaryTitle(component, true, context),
    key,
  });
  return { ...leaving, message, context: { completed: component === null ? completed : null } };
}
