import type { Unstructured } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { compareValues } from './fields/compare-values.ts';
import { subtract, union } from './fields/field-set.ts';
import { getObjectSchema } from './fields/merge-schema.ts';
import { keepWritableChanges, stripFields } from './ownable-fields.ts';
import {
  createWriter,
  isSameWriter,
  type Owner,
  readOwners,
  timeField,
  type Writer,
  writeOwners,
} from './owners.ts';

/** Any write other than a server-side apply. */
export interface TrackedWrite {
  /** The stored object, or undefined for a create. */
  readonly before: Unstructured | undefined;
  /** The object to store. */
  readonly after: Unstructured;
  /** The request's field manager. */
  readonly manager: string;
  readonly operation: 'Update';
  /** Undefined for a custom resource. */
  readonly type: ApiType | undefined;
  /** In milliseconds. */
  readonly now: number;
  readonly subresource?: string;
}

/**
 * Updates `metadata.managedFields` for a write. Unchanged fields keep their managers and
 * timestamps.
 * Upstream: apimachinery pkg/util/managedfields/internal/fieldmanager.go, Update.
 */
export function trackFields(write: TrackedWrite): Unstructured {
  const { before, after, manager, operation, subresource, now } = write;
  const currentOwners = chooseOwners(write);
  // Once its `managedFields` have been cleared, an object isn't tracked again until the next apply.
  if (before && currentOwners.length === 0) return writeOwners(after, []);
  const writer = createWriter(manager, operation, after.apiVersion, subresource);
  return writeOwners(after, transferOwnership(currentOwners, writer, write, now));
}

/** Transfers the fields that a write changes to its writer, and returns the new owners. */
export function transferOwnership(
  currentOwners: readonly Owner[],
  writer: Writer,
  { before, after, type }: Pick<TrackedWrite, 'before' | 'after' | 'type'>,
  now: number,
): Owner[] {
  const changes = compareValues(before ?? {}, after, getObjectSchema(type));
  const { added, modified, removed } = keepWritableChanges(changes, writer.subresource);
  const claimed = stripFields(union(added, modified));
  const lost = union(added, modified, removed);
  const owners = currentOwners.map((owner) => ({ ...owner, fields: subtract(owner.fields, lost) }));
  if (claimed.size === 0) return owners;
  const previousOwner = owners.find((owner) => isSameWriter(owner, writer));
  const fields = union(previousOwner?.fields ?? [], claimed);
  return [
    ...owners.filter((owner) => owner !== previousOwner),
    { ...writer, ...timeField(now), fields },
  ];
}

/**
 * Returns the owners to start from. A client may set `managedFields` itself, except through a
 * subresource, and an empty list clears them.
 */
function chooseOwners({ before, after, subresource }: TrackedWrite): Owner[] {
  const live = readOwners(before) ?? [];
  const sent = after.metadata?.managedFields;
  if (subresource || !sent) return live;
  const isReset = sent.every((entry) => Object.keys(entry).length === 0) && sent.length < 2;
  if (isReset) return [];
  return readOwners(after) ?? live;
}
