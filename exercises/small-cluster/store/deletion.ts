import { formatTime } from 'course/kit';
import type { AnyObject } from './object-log.ts';

/**
 * What becomes of an object that is deleted and may take `grace` seconds to end: the state in which it stays, or undefined
 * when it goes at once. Upstream: apiserver pkg/registry/rest/delete.go.
 */
export function markDeleted(object: AnyObject, grace: number, now: number): AnyObject | undefined {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, finalizers = [] } = object.metadata;
  if (grace === 0 && finalizers.length === 0) return undefined;
  // A second call may shorten the wait, not lengthen it.
  if (deletionTimestamp && deletionGracePeriodSeconds <= grace) return object;
  const metadata = {
    ...object.metadata,
    deletionTimestamp: formatTime(now + grace * 1000),
    deletionGracePeriodSeconds: grace,
  };
  return { ...object, metadata };
}
