import { deepEqual } from '../equality.ts';
import type { Deployment, PodTemplateSpec, ReplicaSet } from '../kubernetes.ts';
import { getIntAnnotation, revisionAnnotation } from './annotations.ts';
import { byAge, replicaSetName, sizeOf } from './replica-sets.ts';

/** The template hash label on each ReplicaSet, its selector, its template and its Pods. */
export const hashLabel = 'pod-template-hash';

/**
 * Returns the element of `sets` that has the Deployment's current template, or the oldest if several do. It compares
 * templates rather than hashes, which may differ between Kubernetes versions.
 * Upstream: kubernetes v1.32, pkg/controller/deployment/util/deployment_util.go, FindNewReplicaSet, EqualIgnoreHash.
 */
export function findNewReplicaSet<T extends ReplicaSet>(
  deployment: Deployment,
  sets: readonly T[],
): T | undefined {
  const template = withoutHash(deployment.spec?.template);
  return sets.toSorted(byAge).find((set) => deepEqual(withoutHash(set.spec?.template), template));
}

function withoutHash({ metadata, ...template }: PodTemplateSpec = {}): PodTemplateSpec {
  const { [hashLabel]: _hash, ...labels } = metadata?.labels ?? {};
  return { ...template, metadata: { ...metadata, labels } };
}

/** Returns a ReplicaSet's revision, or 0 if it has none. */
export function revisionOf(set: ReplicaSet): number {
  return getIntAnnotation(set, revisionAnnotation) ?? 0;
}

/**
 * Returns the revision for the new ReplicaSet: one more than the highest old revision, or its own if that's higher.
 * Upstream: kubernetes v1.32, pkg/controller/deployment/util/deployment_util.go, MaxRevision, SetNewReplicaSetAnnotations.
 */
export function nextRevision(
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
): number {
  const highest = Math.max(0, ...oldSets.map(revisionOf));
  return Math.max(highest + 1, newSet ? revisionOf(newSet) : 0);
}

/**
 * Returns the names of old ReplicaSets to delete. Those are the lowest revisions beyond `spec.revisionHistoryLimit`
 * (default 10), if confirmed to be empty.
 * Upstream: kubernetes v1.32, pkg/controller/deployment/sync.go, cleanupDeployment.
 */
export function setsToDelete(deployment: Deployment, oldSets: readonly ReplicaSet[]): string[] {
  const { revisionHistoryLimit = 10 } = deployment.spec ?? {};
  return oldSets
    .filter(({ metadata }) => !metadata?.deletionTimestamp)
    .toSorted((a, b) => revisionOf(b) - revisionOf(a) || byAge(b, a))
    .slice(revisionHistoryLimit)
    .filter(isEmpty)
    .map(replicaSetName);
}

function isEmpty(set: ReplicaSet): boolean {
  const { observedGeneration = 0, replicas = 0 } = set.status ?? {};
  const isObserved = observedGeneration >= (set.metadata?.generation ?? 0);
  return isObserved && replicas === 0 && sizeOf(set) === 0;
}
