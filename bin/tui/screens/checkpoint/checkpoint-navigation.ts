import { findDueCheckpoint, type Milestone } from '../../../../learner/index.ts';
import { clickable, type Line, span } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import type { Outcome } from '../../session/outcome.ts';
import { nextItem, type ScreenContext } from '../../session/screen-context.ts';
import type { ScreenState } from '../screen-state.ts';
import { openCompletionSummary } from '../summary/completion.ts';
import { createCheckpointState } from './checkpoint-state.ts';

/** Returns the milestone whose checkpoint follows this screen: the map, or the exercise that passed. */
function findCheckpointAfter(
  { kind, id }: ScreenState,
  { outline, progress }: ScreenContext,
): Milestone | undefined {
  const leadsThere = kind === 'home' || (kind === 'exercise' && id === progress.current?.id);
  return leadsThere ? findDueCheckpoint(outline, progress) : undefined;
}

/** Says that a checkpoint follows this screen, or returns null if none does. */
export function checkpointNotice(state: ScreenState, context: ScreenContext): Line | null {
  if (!findCheckpointAfter(state, context)) return null;
  const text = t('Press ] for a ten-minute checkpoint: three questions, then kubectl.');
  return clickable([span(text, 'pass')], { key: ']' });
}

/** Opens the checkpoint that follows this screen, or returns null if none does. */
export function openDueCheckpoint<State extends ScreenState>(
  state: State,
  context: ScreenContext,
): Outcome<State> | null {
  const milestone = findCheckpointAfter(state, context);
  return milestone ? openCheckpoint(state, milestone, context) : null;
}

export function openCheckpoint<State>(
  state: State,
  milestone: Milestone,
  context: ScreenContext,
): Outcome<State> {
  return { state, navigation: { to: 'screen', screen: createCheckpointState(milestone, context) } };
}

/** Leaves a checkpoint or its goal for whatever comes next in the course. */
export function continueAfterCheckpoint<State>(
  state: State,
  context: ScreenContext,
): Outcome<State> {
  const item = nextItem(context.outline, context.progress);
  return (
    openCompletionSummary(state, context) ?? {
      state,
      navigation: item ? { to: 'item', item, closes: 'all' } : { to: 'map' },
    }
  );
}
