import { ApiError, badRequest, type Unstructured } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { applyConflict } from './conflict.ts';
import { compareValues } from './fields/compare-values.ts';
import { type FieldSet, intersect, subtract, union } from './fields/field-set.ts';
import { findKeyError } from './fields/find-key-error.ts';
import { listFields } from './fields/list-fields.ts';
import { getObjectSchema, type MergeSchema } from './fields/merge-schema.ts';
import { mergeValues } from './fields/merge-values.ts';
import { pruneFields } from './fields/remove-fields.ts';
import { listLastApplied, updateLastApplied } from './last-applied.ts';
import { keepWritable, keepWritableChanges, stripFields } from './ownable-fields.ts';
import {
  createWriter,
  isSameWriter,
  type Owner,
  readOwners,
  timeField,
  writeOwners,
} from './owners.ts';
import { transferOwnership } from './track-fields.ts';

export interface ApplyRequest {
  /** The stored object, or undefined if it doesn't exist yet. */
  readonly live: Unstructured | undefined;
  /** The applied configuration, containing only the fields that the client wants to own. */
  readonly applied: Unstructured;
  /** The request's field manager. */
  readonly manager: string;
  /** Takes over conflicting fields from other managers. */
  readonly force?: boolean;
  /** Undefined for a custom resource. */
  readonly type: ApiType | undefined;
  /** In milliseconds. */
  readonly now: number;
  readonly subresource?: string;
}

/**
 * Performs a server-side apply and returns the merged object with updated `metadata.managedFields`.
 * It merges the applied fields into the live object, then removes those that this manager applied
 * last time and no one owns now. Other managers lose the fields that changed. Without `force`,
 * changing a field that another manager owns throws ApiError 409. If nothing changes, the managers
 * keep their timestamps.
 * Upstream: structured-merge-diff merge/update.go, Apply.
 */
export function applyObject(request: ApplyRequest): Unstructured {
  const { live, applied, manager, force, type, now, subresource } = request;
  const schema = getObjectSchema(type);
  validateApplied(applied, schema);
  const writer = createWriter(manager, 'Apply', applied.apiVersion, subresource);
  const owners = findOwners(request);
  const previousOwner = owners.find((owner) => isSameWriter(owner, writer));
  const others = owners.filter((owner) => owner !== previousOwner);
  const fields = keepWritable(listFields(applied, schema), subresource);

  const before = writeOwners(live ?? {}, []);
  const merged = mergeValues(before, applied, schema);
  const owned = union(fields, ...others.map((owner) => owner.fields));
  const after = pruneFields(
    merged,
    schema,
    previousOwner?.fields ?? noFields,
    owned,
  ) as Unstructured;

  const changes = keepWritableChanges(compareValues(before, after, schema), subresource);
  const claimed = union(changes.added, changes.modified);
  if (!force)
    throwOnConflicts(
      others,
      claimed,
      manager === 'kubectl' ? listLastApplied(before, schema) : noFields,
    );

  const lost = union(claimed, changes.removed);
  const time = lost.size > 0 ? timeField(now) : previousOwner?.time && { time: previousOwner.time };
  return writeOwners(manager === 'kubectl' ? updateLastApplied(after, applied) : after, [
    ...others.map((owner) => ({ ...owner, fields: subtract(owner.fields, lost) })),
    { ...writer, ...time, fields: stripFields(fields) },
  ]);
}

const noFields: FieldSet = new Set();

function validateApplied(applied: Unstructured, schema: MergeSchema): void {
  if (applied.metadata?.managedFields) throw badRequest('metadata.managedFields must be nil');
  const keyError = findKeyError(applied, schema);
  if (!keyError) return;
  const { apiVersion, kind, metadata: { namespace = '', name = '' } = {} } = applied;
  const object = `${namespace}/${name}; ${apiVersion}, Kind=${kind}`;
  const message = `failed to create typed patch object (${object}): ${keyError}`;
  throw new ApiError({ code: 500, message });
}

/**
 * Assigns the fields of an untracked object to a placeholder manager, so that the first apply can
 * conflict too.
 */
function findOwners({ live, type, now }: ApplyRequest): Owner[] {
  const owners = readOwners(live) ?? [];
  if (!live || owners.length > 0) return owners;
  const writer = createWriter('before-first-apply', 'Update', live.apiVersion);
  return transferOwnership([], writer, { before: undefined, after: live, type }, now);
}

/**
 * Throws ApiError 409 for conflicts, except on the `allowed` fields, which `kubectl` set with
 * client-side apply.
 */
function throwOnConflicts(others: readonly Owner[], claimed: FieldSet, allowed: FieldSet): void {
  const conflicts = others
    .map((owner) => ({ owner, fields: subtract(intersect(owner.fields, claimed), allowed) }))
    .filter(({ fields }) => fields.size > 0);
  if (conflicts.length > 0) throw applyConflict(conflicts);
}
