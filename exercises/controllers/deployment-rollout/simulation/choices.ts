import { type Deployment, type ReplicaSet, revisionOf, type Stored } from 'course/kit';
import { type Choice, createChoice, nextAfter } from '#simulation';
import { sizeOf, versionOf } from './part.ts';

/** The values that the user can cycle through. */
const maxSurgeValues = [1, 3, '25%', 0] as const;
const maxUnavailableValues = [1, 3, '10%', 0] as const;
const replicaCounts = [6, 9, 3] as const;
/** The number of ReplicaSets that fit in the picture. */
const maxReplicaSets = 6;

/** The state that the choices are derived from. */
export interface RolloutView {
  readonly deployment: Stored<Deployment>;
  readonly sets: readonly Stored<ReplicaSet>[];
  readonly nextVersion: string;
  readonly hasAvailablePods: boolean;
}

/** Returns the user's choices. */
export function listChoices(view: RolloutView): Choice[] {
  const { deployment, nextVersion, hasAvailablePods } = view;
  const limitReason =
    view.sets.length >= maxReplicaSets
      ? `There are ${maxReplicaSets} ReplicaSets, the most that fit.`
      : '';
  const { maxSurge, maxUnavailable } = nextRollingUpdateValues(deployment);
  return [
    createChoice('release', `release ${nextVersion}`, limitReason),
    createChoice('break', `release ${nextVersion}, which crashes`, limitReason),
    offerUndo(view),
    deployment.spec?.paused
      ? { id: 'resume', label: 'resume the Deployment' }
      : { id: 'pause', label: 'pause the Deployment' },
    { id: 'scale', label: `scale to ${nextSize(deployment)}` },
    { id: 'surge', label: `set maxSurge to ${maxSurge}` },
    { id: 'unavailable', label: `set maxUnavailable to ${maxUnavailable}` },
    createChoice(
      'fail',
      'make a Pod fail for a while',
      hasAvailablePods ? '' : 'No Pod is available.',
    ),
  ];
}

/**
 * Returns the ReplicaSet of the previous revision, which `kubectl rollout undo` would roll back to,
 * or the reason why it can't.
 */
export function findUndoTarget({
  deployment,
  sets,
}: Pick<RolloutView, 'deployment' | 'sets'>): Stored<ReplicaSet> | string {
  if (deployment.spec?.paused) return "kubectl can't undo while paused.";
  const current = sets.find((set) => versionOf(set) === versionOf(deployment));
  if (!current) return `${versionOf(deployment)} has no ReplicaSet yet.`;
  const earlier = sets.filter((set) => revisionOf(set) < revisionOf(current));
  const [last] = earlier.toSorted((a, b) => revisionOf(b) - revisionOf(a));
  return last ?? 'There is no earlier revision.';
}

/** Returns the replica count that the `scale` choice sets. */
export function nextSize(deployment: Deployment): number {
  return nextAfter(replicaCounts, sizeOf(deployment));
}

/**
 * Returns the values that the `surge` and `unavailable` choices set. They can't both be 0, because
 * the apiserver rejects that.
 */
export function nextRollingUpdateValues({ spec }: Deployment) {
  const { maxSurge, maxUnavailable } = spec?.strategy?.rollingUpdate ?? {};
  const surge = nextAfter(maxSurgeValues, maxSurge);
  const unavailable = nextAfter(maxUnavailableValues, maxUnavailable);
  return {
    maxSurge: surge === 0 && maxUnavailable === 0 ? maxSurgeValues[0] : surge,
    maxUnavailable: unavailable === 0 && maxSurge === 0 ? maxUnavailableValues[0] : unavailable,
  };
}

function offerUndo(view: RolloutView): Choice {
  const target = findUndoTarget(view);
  return typeof target === 'string'
    ? { id: 'undo', label: 'undo', why: target }
    : { id: 'undo', label: `undo: roll back to ${versionOf(target)}` };
}
