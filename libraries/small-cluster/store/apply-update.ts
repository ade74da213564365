import { type ApiResource, deepEqual } from 'course/kit';
import { hasGeneration } from './new-object.ts';
import type { AnyObject } from './object-log.ts';

/** The metadata fields that only the server sets. A client's values for them are ignored. */
const serverOwned = [
  'namespace',
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'generation',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
] as const;

/**
 * Returns the object to store for an update. Server-owned fields keep their values, and the
 * generation increases if the spec changed.
 */
export function applyUpdate(type: ApiResource, before: AnyObject, after: AnyObject): AnyObject {
  const { generation = 0 } = before.metadata;
  const specChanged = hasGeneration(type) && !deepEqual(after.spec, before.spec);
  const serverMetadata = { ...before.metadata, ...(specChanged && { generation: generation + 1 }) };
  const metadata: Record<string, unknown> = { ...after.metadata };
  for (const field of serverOwned) {
    if (serverMetadata[field] === undefined) delete metadata[field];
    else metadata[field] = serverMetadata[field];
  }
  return { ...before, ...after, metadata } as unknown as AnyObject;
}

/**
 * Reports whether an update removed the last finalizer of an object that is being deleted and has
 * no grace period.
 */
export function isReleased({ metadata: before }: AnyObject, { metadata }: AnyObject): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, finalizers = [] } = metadata;
  const released = finalizers.length === 0 && (before.finalizers ?? []).length > 0;
  return deletionTimestamp !== undefined && deletionGracePeriodSeconds === 0 && released;
}
