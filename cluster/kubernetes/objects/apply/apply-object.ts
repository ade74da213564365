import { ApiError, badRequest, type Unstructured } from 'course/kit';
import { applyConflict } from './conflict.ts';
import {
  type Changes,
  type FieldManager,
  findChanges,
  findNewVersionError,
  releaseChanged,
  stripFields,
} from './field-manager.ts';
import { isSameJson } from './fields/compare-values.ts';
import {
  type FieldSet,
  intersect,
  isEmpty,
  noFields,
  subtract,
  union,
} from './fields/field-set.ts';
import { listFields } from './fields/list-fields.ts';
import type { MergeSchema } from './fields/merge-schema.ts';
import { mergeValues } from './fields/merge-values.ts';
import { pruneFields } from './fields/remove-fields.ts';
import { validateApplied } from './fields/validate-applied.ts';
import { listLastApplied, updateLastApplied } from './last-applied.ts';
import {
  createWriter,
  findOwner,
  type Owner,
  readOwners,
  timeField,
  writeOwners,
} from './owners.ts';
import { reconcileOwners } from './reconcile-owners.ts';
import { transferOwnership } from './track-fields.ts';

export interface ApplyRequest {
  /** The stored object, or undefined if it doesn't exist yet. */
  readonly live: Unstructured | undefined;
  /** The fields that the client wants to own, exactly as it sent them, with nulls and zeros. */
  readonly applied: Unstructured;
  /** Takes over conflicting fields from other managers. */
  readonly force?: boolean;
}

/**
 * Performs a server-side apply and returns the merged object with updated `metadata.managedFields`.
 * It merges the applied fields into the live object, then removes those that this manager applied
 * last time and no one owns now. Other managers lose the fields that changed. Without `force`,
 * changing a field that another manager owns throws ApiError 409. If nothing changes, the managers
 * keep their timestamps.
 * Upstream: structured-merge-diff merge/update.go, Apply.
 */
export function applyObject(
  fieldManager: FieldManager,
  { live, applied, force }: ApplyRequest,
): Unstructured {
  const { manager, empty, subresource, now } = fieldManager;
  requireValid(applied, fieldManager.schema);
  const before = writeOwners(live ?? empty, []);
  const { owners, schema } = reconcileOwners(findOwners(fieldManager, live), before, fieldManager);
  const writer = createWriter(manager, 'Apply', empty.apiVersion, subresource);
  const previous = findOwner(owners, writer);
  const others = owners.filter((owner) => owner !== previous);
  const fields = fieldManager.filter(listFields(applied, schema));

  let after = mergeValues(before, applied, schema) as Unstructured;
  requireConvertible(fieldManager, { previous, others }, before, after);
  const stripped = stripFields(fields);
  const isSameSet = isSameJson(previous?.fields, stripped);
  if (previous && !isSameSet && !isEmpty(subtract(previous.fields, fields))) {
    const owned = union(fields, ...others.map((owner) => owner.fields));
    after = pruneFields(after, schema, previous.fields, owned) as Unstructured;
  }

  const changes = findChanges({ ...fieldManager, schema }, before, after);
  const isKubectl = manager === 'kubectl';
  if (!force)
    throwOnConflicts(others, changes, isKubectl ? listLastApplied(before, schema) : noFields);

  const time = isSameJson(before, after)
    ? previous?.time && { time: previous.time }
    : timeField(now);
  return writeOwners(isKubectl ? updateLastApplied(after, applied) : after, [
    ...others.map((owner) => releaseChanged(owner, changes)),
    { ...writer, ...time, fields: stripped },
  ]);
}

/** Throws ApiError 400 or 500. Unknown fields are rejected regardless of `fieldValidation`. */
function requireValid(applied: Unstructured, schema: MergeSchema): void {
  if (applied.metadata?.managedFields) throw badRequest('metadata.managedFields must be nil');
  const errors = validateApplied(applied, schema);
  if (errors.length === 0) return;
  const detail = errors.length === 1 ? errors[0] : ['errors:', ...errors].join('\n  ');
  const { apiVersion = '', kind, metadata } = applied;
  const version = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`;
  const object = `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}; ${version}, Kind=${kind}`;
  const message = `failed to create typed patch object (${object}): ${detail}`;
  throw new ApiError({ code: 500, message });
}

/**
 * Throws ApiError 500, as upstream does, if an apply adds a field that doesn't exist in some owner's
 * API version.
 */
function requireConvertible(
  fieldManager: FieldManager,
  { previous, others }: { previous: Owner | undefined; others: readonly Owner[] },
  before: Unstructured,
  after: Unstructured,
): void {
  for (const owner of previous ? [previous, ...others] : others) {
    const error = findNewVersionError(fieldManager, owner, before, after);
    if (!error) continue;
    const pruning =
      owner === previous
        ? 'failed to convert merged object to last applied version'
        : `failed add back owned items: failed to convert merged object at version ${owner.apiVersion}`;
    const step = previous ? `failed to prune fields: ${pruning}` : 'failed to convert new object';
    throw new ApiError({ code: 500, message: `${step}: ${error}` });
  }
}

/**
 * Assigns the fields of an untracked object to a placeholder manager, so that the first apply can
 * conflict too.
 */
function findOwners(fieldManager: FieldManager, live: Unstructured | undefined): Owner[] {
  const owners = readOwners(live) ?? [];
  if (!live || owners.length > 0) return owners;
  const placeholder = { ...fieldManager, manager: 'before-first-apply' };
  return transferOwnership(placeholder, [], fieldManager.empty, live);
}

/**
 * Throws ApiError 409 for conflicts, except on the `allowed` fields, which `kubectl` set with
 * client-side apply.
 */
function throwOnConflicts(others: readonly Owner[], changes: Changes, allowed: FieldSet): void {
  const conflicts = others
    .map((owner) => {
      const contested = intersect(owner.fields, changes.seenBy(owner).changed);
      return { owner, fields: subtract(contested, allowed) };
    })
    .filter(({ fields }) => !isEmpty(fields));
  if (conflicts.length > 0) throw applyConflict(conflicts);
}
