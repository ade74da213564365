// The two decisions that steer "Next": which steps the learner has skipped, and which milestone they
// have chosen. A skip is never deleted, so two computers' skips add up.
import { getOwn, markEndSeen, type Progress } from './progress-state.ts';

/** Identifies a step. A lesson, its exercise and a checkpoint can share an id. */
export interface StepRef {
  readonly kind: string;
  readonly id: string;
}

/** A skipped exercise gets a second turn, which is skipped separately. */
type Turn = 'first' | 'again';

function toKey({ kind, id }: StepRef, turn: Turn): string {
  return turn === 'first' ? `${kind} ${id}` : `${kind} ${id} again`;
}

/** Choosing a milestone brings back its checkpoint, if that was skipped earlier. */
export function isSkipped(progress: Progress, step: StepRef, turn: Turn = 'first'): boolean {
  const skippedAt = getOwn(progress.skipped ?? {}, toKey(step, turn));
  const isChosen = step.kind === 'checkpoint' && step.id === progress.milestone;
  return skippedAt !== undefined && (!isChosen || skippedAt >= getChosenAt(progress));
}

/** Returns when a step was last skipped, or -1 if it never was. */
export function getLastSkip({ skipped = {} }: Progress, step: StepRef): number {
  return getOwn(skipped, toKey(step, 'again')) ?? getOwn(skipped, toKey(step, 'first')) ?? -1;
}

/** Returns the key under which to save a skip of this step now. */
export function getSkipKey(progress: Progress, step: StepRef): string {
  return toKey(step, step.kind === 'exercise' && isSkipped(progress, step) ? 'again' : 'first');
}

export function markSkipped(progress: Progress, keys: readonly string[], now: number): Progress {
  if (keys.length === 0) return progress;
  const time = afterLastDecision(progress, now);
  const skips = Object.fromEntries(keys.map((key) => [key, time]));
  return { ...progress, skipped: { ...progress.skipped, ...skips } };
}

const coreFinale: StepRef = { kind: 'finale', id: 'core-path' };

/** Records that a finale was shown. For the core path's, it also records when Next moved past it. */
export function finishFinale(progress: Progress, ending: string, now: number): Progress {
  const keys = ending === 'course' ? [] : [toKey(coreFinale, 'first')];
  return markSkipped(markEndSeen(progress, ending), keys, now);
}

/** Returns when the core path's finale was shown, or -1. Up to 0.13.0, that time wasn't saved. */
export function getCoreFinaleAt(progress: Progress): number {
  return getLastSkip(progress, coreFinale);
}

/** Saves the id of the milestone that "Next" follows. Without one, it follows the core path. */
export function chooseMilestone(
  { milestone: _, ...progress }: Progress,
  milestone: string | undefined,
  now: number,
): Progress {
  const changedAt = { ...progress.changedAt, milestone: afterLastDecision(progress, now) };
  return { ...progress, changedAt, ...(milestone !== undefined && { milestone }) };
}

/** Returns when the learner last chose a milestone or the core path, or -1 if they never did. */
export function getChosenAt({ changedAt }: Progress): number {
  return changedAt?.milestone ?? -1;
}

/** The order of skips and choices matters, and another computer's clock may be ahead of ours. */
function afterLastDecision(progress: Progress, now: number): number {
  const times = [getChosenAt(progress), ...Object.values(progress.skipped ?? {})];
  return Math.max(now, Math.max(...times) + 1);
}
