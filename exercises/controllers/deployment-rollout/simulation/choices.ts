import { type Deployment, type ReplicaSet, revisionOf, type Stored } from 'course/kit';
import { type Choice, createChoice, nextAfter, t } from '#simulation';
import { formatDeployment, sizeOf, versionOf } from './part.ts';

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
  const { deployment, nextVersion: version, hasAvailablePods } = view;
  const target = formatDeployment(deployment);
  const limitReason =
    view.sets.length >= maxReplicaSets
      ? t('There are {count} ReplicaSets, the most that fit.', { count: maxReplicaSets })
      : '';
  const { maxSurge, maxUnavailable } = nextRollingUpdateValues(deployment);
  return [
    createChoice('release', t('rollout::release {version}', { version }), limitReason),
    createChoice('break', t('release {version}, which crashes', { version }), limitReason),
    offerUndo(view),
    deployment.spec?.paused
      ? { id: 'resume', label: t('resume the Deployment'), target }
      : { id: 'pause', label: t('pause the Deployment'), target },
    { id: 'scale', label: t('rollout::scale to {count}', { count: nextSize(deployment) }), target },
    { id: 'surge', label: t('set maxSurge to {maxSurge}', { maxSurge }) },
    { id: 'unavailable', label: t('set maxUnavailable to {maxUnavailable}', { maxUnavailable }) },
    createChoice(
      'fail',
      t('make a Pod fail for a while'),
      hasAvailablePods ? '' : t('rollout::No Pod is available.'),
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
  if (deployment.spec?.paused) return t("kubectl can't undo while paused.");
  const current = sets.find((set) => versionOf(set) === versionOf(deployment));
  if (!current) return t('{version} has no ReplicaSet yet.', { version: versionOf(deployment) });
  const earlier = sets.filter((set) => revisionOf(set) < revisionOf(current));
  const [last] = earlier.toSorted((a, b) => revisionOf(b) - revisionOf(a));
  return last ?? t('rollout::There is no earlier revision.');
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
  if (typeof target === 'string') return { id: 'undo', label: t('rollout::undo'), why: target };
  const version = versionOf(target);
  return { id: 'undo', label: t('undo: roll back to {version}', { version }), target: version };
}
