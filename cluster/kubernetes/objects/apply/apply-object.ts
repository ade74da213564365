import { ApiError, badRequest, type Unstructured } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { applyConflict } from './conflict.ts';
import { compareValues } from './fields/compare-values.ts';
import { type FieldSet, intersect, subtract, unite } from './fields/field-set.ts';
import { findKeyMistake } from './fields/find-key-mistake.ts';
import { listFields } from './fields/list-fields.ts';
import { mergeValues } from './fields/merge-values.ts';
import { type Place, placeOfObject } from './fields/place.ts';
import { pruneFields } from './fields/remove-fields.ts';
import { listLastApplied, updateLastApplied } from './last-applied.ts';
import { keepWritable, keepWritableChanges, stripFields } from './ownable-fields.ts';
import {
  describeWriter,
  isSameWriter,
  type Owner,
  readOwners,
  stamp,
  writeOwners,
} from './owners.ts';
import { passOwnership } from './track-fields.ts';

/** A server-side apply. */
export interface Application {
  /** What is stored; undefined when the object is new. */
  readonly live: Unstructured | undefined;
  /** The fields that the client wants to own, and no others. */
  readonly applied: Unstructured;
  /** The field manager that the request names. */
  readonly manager: string;
  /** Whether to take fields from others. */
  readonly force?: boolean;
  /** Undefined for a custom resource. */
  readonly type: ApiType | undefined;
  /** In milliseconds. */
  readonly now: number;
  readonly subresource?: string;
}

/**
 * What the object is after a server-side apply, with its owners in `metadata.managedFields`. 409 when others own a field
 * that would change. Without any change, the owners keep their times.
 * Upstream: structured-merge-diff merge/update.go, Apply.
 */
export function applyObject(application: Application): Unstructured {
  const { live, applied, manager, force, type, now, subresource } = application;
  const place = placeOfObject(type);
  checkApplied(applied, place);
  const writer = describeWriter(manager, 'Apply', applied.apiVersion, subresource);
  const known = findOwners(application);
  const former = known.find((owner) => isSameWriter(owner, writer));
  const others = known.filter((owner) => owner !== former);
  const fields = keepWritable(listFields(applied, place), subresource);

  const before = writeOwners(live ?? {}, []);
  const merged = mergeValues(before, applied, place);
  const owned = unite(fields, ...others.map((owner) => owner.fields));
  const after = pruneFields(merged, place, former?.fields ?? nothing, owned) as Unstructured;

  const changes = keepWritableChanges(compareValues(before, after, place), subresource);
  const taken = unite(changes.added, changes.modified);
  if (!force)
    refuseConflicts(
      others,
      taken,
      manager === 'kubectl' ? listLastApplied(before, place) : nothing,
    );

  const lost = unite(taken, changes.removed);
  const time = lost.size > 0 ? stamp(now) : former?.time && { time: former.time };
  return writeOwners(manager === 'kubectl' ? updateLastApplied(after, applied) : after, [
    ...others.map((owner) => ({ ...owner, fields: subtract(owner.fields, lost) })),
    { ...writer, ...time, fields: stripFields(fields) },
  ]);
}

const nothing: FieldSet = new Set();

function checkApplied(applied: Unstructured, place: Place): void {
  if (applied.metadata?.managedFields) throw badRequest('metadata.managedFields must be nil');
  const mistake = findKeyMistake(applied, place);
  if (!mistake) return;
  const { apiVersion, kind, metadata: { namespace = '', name = '' } = {} } = applied;
  const object = `${namespace}/${name}; ${apiVersion}, Kind=${kind}`;
  const message = `failed to create typed patch object (${object}): ${mistake}`;
  throw new ApiError({ code: 500, message });
}

/** Whatever is there before anybody is tracked gets an owner, so that a first apply meets conflicts too. */
function findOwners({ live, type, now }: Application): Owner[] {
  const known = readOwners(live) ?? [];
  if (!live || known.length > 0) return known;
  const writer = describeWriter('before-first-apply', 'Update', live.apiVersion);
  return passOwnership([], writer, { before: undefined, after: live, type }, now);
}

/** All conflicts may be fine because of what `kubectl` did before; a part of them helps nobody. */
function refuseConflicts(others: readonly Owner[], taken: FieldSet, allowed: FieldSet): void {
  const conflicts = others
    .map((owner) => ({ owner, fields: subtract(intersect(owner.fields, taken), allowed) }))
    .filter(({ fields }) => fields.size > 0);
  if (conflicts.length > 0) throw applyConflict(conflicts);
}
