import type { Stored, Unstructured } from '../kubernetes.ts';
import type { ResourceStrategy } from '../registry.ts';
import { formatTime, parseTime } from '../time.ts';

/** An incoming delete request. */
export interface DeletionRequest {
  /** The grace period that the client requested, if any. */
  readonly gracePeriodSeconds: number | undefined;
  /** Milliseconds since 1970. */
  readonly now: number;
}

/**
 * Returns the object marked for deletion. The first delete gets its grace period from the strategy, and later ones can only
 * shorten it. Use `isReleased` to see if the result can be removed.
 * Upstream: apiserver pkg/registry/rest/delete.go, BeforeDelete.
 */
export function markDeleted(
  strategy: ResourceStrategy,
  stored: Stored<Unstructured>,
  { gracePeriodSeconds: requestedSeconds, now }: DeletionRequest,
): Unstructured {
  const { metadata } = stored;
  const {
    deletionTimestamp,
    deletionGracePeriodSeconds: previousSeconds = 0,
    generation = 0,
  } = metadata;
  const period = deletionTimestamp
    ? Math.min(previousSeconds, requestedSeconds ?? previousSeconds)
    : (strategy.gracePeriodSeconds?.(stored, requestedSeconds) ?? 0);
  const deletedAt = deletionTimestamp ? parseTime(deletionTimestamp) - previousSeconds * 1000 : now;
  const marked = {
    ...metadata,
    deletionTimestamp: formatTime(deletedAt + period * 1000),
    deletionGracePeriodSeconds: period,
  };
  // A released object must differ from the stored one, so that it gets written, which removes it.
  const bumpsGeneration = !deletionTimestamp || isReleased({ metadata: marked });
  return { ...stored, metadata: { ...marked, generation: generation + (bumpsGeneration ? 1 : 0) } };
}

/**
 * Reports whether an object is being deleted and no grace period or finalizer blocks its removal.
 * Upstream: apiserver pkg/registry/generic/registry/store.go, ShouldDeleteDuringUpdate.
 */
export function isReleased({ metadata = {} }: Unstructured): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers = [] } = metadata;
  return Boolean(deletionTimestamp) && !deletionGracePeriodSeconds && finalizers.length === 0;
}
