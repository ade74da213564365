import type { Unstructured } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { compareValues } from './fields/compare-values.ts';
import { subtract, unite } from './fields/field-set.ts';
import { placeOfObject } from './fields/place.ts';
import { keepWritableChanges, stripFields } from './ownable-fields.ts';
import {
  describeWriter,
  isSameWriter,
  type Owner,
  readOwners,
  stamp,
  type Writer,
  writeOwners,
} from './owners.ts';

/** A write that is no server-side apply. */
export interface TrackedWrite {
  /** What is stored; undefined for a create. */
  readonly before: Unstructured | undefined;
  /** What shall be stored. */
  readonly after: Unstructured;
  /** The field manager that the request names. */
  readonly manager: string;
  readonly operation: 'Update';
  /** Undefined for a custom resource. */
  readonly type: ApiType | undefined;
  /** In milliseconds. */
  readonly now: number;
  readonly subresource?: string;
}

/**
 * Notes in `metadata.managedFields` who owns what after a write. What does not change keeps its owners and their times.
 * Upstream: apimachinery pkg/util/managedfields/internal/fieldmanager.go, Update.
 */
export function trackFields(write: TrackedWrite): Unstructured {
  const { before, after, manager, operation, subresource, now } = write;
  const known = chooseOwners(write);
  // An object whose owners were thrown away is not tracked again before somebody applies it.
  if (before && known.length === 0) return writeOwners(after, []);
  const writer = describeWriter(manager, operation, after.apiVersion, subresource);
  return writeOwners(after, passOwnership(known, writer, write, now));
}

/** The owners after a write, by the fields that it changes. */
export function passOwnership(
  known: readonly Owner[],
  writer: Writer,
  { before, after, type }: Pick<TrackedWrite, 'before' | 'after' | 'type'>,
  now: number,
): Owner[] {
  const all = compareValues(before ?? {}, after, placeOfObject(type));
  const { added, modified, removed } = keepWritableChanges(all, writer.subresource);
  const taken = stripFields(unite(added, modified));
  const lost = unite(added, modified, removed);
  const owners = known.map((owner) => ({ ...owner, fields: subtract(owner.fields, lost) }));
  if (taken.size === 0) return owners;
  const former = owners.find((owner) => isSameWriter(owner, writer));
  const fields = unite(former?.fields ?? [], taken);
  return [...owners.filter((owner) => owner !== former), { ...writer, ...stamp(now), fields }];
}

/** A client may write the owners itself, but not along with a subresource. An empty list throws them away. */
function chooseOwners({ before, after, subresource }: TrackedWrite): Owner[] {
  const live = readOwners(before) ?? [];
  const written = after.metadata?.managedFields;
  if (subresource || !written) return live;
  const isReset = written.every((entry) => Object.keys(entry).length === 0) && written.length < 2;
  if (isReset) return [];
  return readOwners(after) ?? live;
}
