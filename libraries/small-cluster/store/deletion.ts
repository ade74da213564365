import { formatTime } from 'course/kit';
import type { AnyObject } from './object-log.ts';

/**
 * Returns the object marked for deletion with a grace period of `grace` seconds, or undefined if it
 * can be removed immediately.
 * Upstream: apiserver pkg/registry/rest/delete.go.
 */
export function markDeleted(object: AnyObject, grace: number, now: number): AnyObject | undefined {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, finalizers = [] } = object.metadata;
  if (grace === 0 && finalizers.length === 0) return undefined;
  // A second delete can shorten the grace period, but not extend it.
  if (deletionTimestamp && deletionGracePeriodSeconds <= grace) return object;
  const metadata = {
    ...object.metadata,
    deletionTimestamp: formatTime(now + grace * 1000),
    deletionGracePeriodSeconds: grace,
  };
  return { ...object, metadata };
}
