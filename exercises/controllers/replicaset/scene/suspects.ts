// Names the code that is probably at fault when the scene ends up with the wrong number of Pods.
import { type Mismatch, msg, type Stage, t, webSpec } from '#scene';

export const exercise = 'controllers/replicaset';

/** The exercise steps that the learner should check, and a message that says so. */
interface Suspect {
  readonly steps: readonly number[];
  readonly advice: string;
}

export const suspects = {
  isActive: { steps: [1], advice: msg('Check isActive (step 1).') },
  claiming: { steps: [2], advice: msg('Check claimOf (step 2).') },
  creating: { steps: [3], advice: msg('Check #adjust (step 3).') },
  expectingCreates: {
    steps: [4],
    advice: msg('Check the expectations in sync and #adjust (step 4).'),
  },
  choosing: { steps: [5, 6], advice: msg('Check podsToDelete (step 5) and #adjust (step 6).') },
  deleting: { steps: [6], advice: msg('Check #adjust (step 6).') },
  expectingDeletes: { steps: [6], advice: msg('Check the expectations in #adjust (step 6).') },
  handlers: {
    steps: [2, 7],
    advice: msg('Check claimOf (step 2), #podCreated and #podDeleted (step 7).'),
  },
} satisfies Record<string, Suspect>;

/**
 * When a controller created or deleted too many Pods: in a single sync, in a later sync before its
 * cache caught up, or after that.
 */
export type Overshoot = 'at once' | 'early' | 'late';

/** The code that the learner should check for each kind of overshoot. */
export const overshootSuspects = {
  create: {
    'at once': suspects.creating,
    early: suspects.expectingCreates,
    late: suspects.claiming,
  },
  delete: {
    'at once': suspects.choosing,
    early: suspects.expectingDeletes,
    late: suspects.claiming,
  },
} as const;

/** Adds a suspect to a mismatch. Every count depends on `isActive`, so that is checked first. */
export async function blame(stage: Stage, suspect: Suspect, mismatch: Mismatch): Promise<Mismatch> {
  const { steps, advice } = (await isActiveWrong(stage)) ? suspects.isActive : suspect;
  return { ...mismatch, steps, advice: t(advice) };
}

/** Calls `isActive` directly with the kinds of Pods that the scene uses. */
async function isActiveWrong(stage: Stage): Promise<boolean> {
  const deletionTimestamp = '2025-01-01T00:00:00Z';
  for (const [metadata, phase, expected] of [
    [{ name: 'web' }, 'Pending', true],
    [{ name: 'web' }, 'Running', true],
    [{ name: 'web', deletionTimestamp }, 'Running', false],
  ] as const) {
    const pod = { metadata, spec: webSpec(), status: { phase } };
    if (Boolean((await stage.call(exercise, 'isActive', pod)).result) !== expected) return true;
  }
  return false;
}
