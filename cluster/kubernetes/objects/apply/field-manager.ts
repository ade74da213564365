import type { Unstructured } from 'course/kit';
import { type Comparison, compareValues } from './fields/compare-values.ts';
import { type FieldSet, subtract, toFieldSet } from './fields/field-set.ts';
import type { MergeSchema } from './fields/merge-schema.ts';
import type { Owner } from './owners.ts';

/**
 * Who is writing, and how the fields of the object that they write are tracked.
 * Upstream: apimachinery pkg/util/managedfields/internal/fieldmanager.go.
 */
export interface FieldManager {
  /** The request's field manager. */
  readonly manager: string;
  /** In milliseconds. */
  readonly now: number;
  readonly subresource?: string;
  readonly schema: MergeSchema;
  /** True for a custom resource, whose owners may have been recorded with another schema. */
  readonly hasMutableSchema?: boolean;
  /** The kind's zero value, with the request's `apiVersion`. A new object is compared with it. */
  readonly empty: Unstructured;
  /** Drops the fields that this request can't change, and so can't own. */
  filter(set: FieldSet): FieldSet;
  /** Describes why an object isn't valid in another API version. Returns undefined if it is. */
  findVersionError?(apiVersion: string, object: Unstructured): string | undefined;
  /** Compares two objects for an owner whose paths refer to another API version. */
  compareInVersion?(apiVersion: string, before: Unstructured, after: Unstructured): Comparison;
}

/** What a write changes, in the request's API version and in each owner's. */
export interface Changes extends Comparison {
  seenBy(owner: Owner): Comparison;
}

/** Compares an object before and after a write. Neither may have `managedFields`. */
export function findChanges(
  { schema, filter, empty, compareInVersion }: FieldManager,
  before: Unstructured,
  after: Unstructured,
): Changes {
  const { changed, removed } = compareValues(before, after, schema);
  const own = { changed: filter(changed), removed: filter(removed) };
  const byVersion = new Map([[empty.apiVersion, own]]);
  const seenBy = ({ apiVersion }: Owner) =>
    byVersion.getOrInsertComputed(
      apiVersion,
      () => compareInVersion?.(apiVersion, before, after) ?? own,
    );
  return { ...own, seenBy };
}

/** Describes why a write's result is no longer valid in an owner's API version, if that's so. */
export function findNewVersionError(
  { findVersionError, empty }: FieldManager,
  { apiVersion }: Owner,
  before: Unstructured,
  after: Unstructured,
): string | undefined {
  if (apiVersion === empty.apiVersion || !findVersionError) return undefined;
  const error = findVersionError(apiVersion, after);
  return error && !findVersionError(apiVersion, before) ? error : undefined;
}

/** Returns the owner without the fields that another manager's write changes or removes. */
export function releaseChanged(owner: Owner, changes: Changes): Owner {
  const { changed, removed } = changes.seenBy(owner);
  return { ...owner, fields: subtract(subtract(owner.fields, changed), removed) };
}

/**
 * Fields that the apiserver controls and no manager can own.
 * Upstream: apimachinery pkg/util/managedfields/internal/stripmeta.go.
 */
const unownableFields: FieldSet = toFieldSet(
  'apiVersion',
  'kind',
  'metadata',
  ...[
    'name',
    'namespace',
    'creationTimestamp',
    'selfLink',
    'uid',
    'generation',
    'managedFields',
    'resourceVersion',
  ].map((name) => `metadata.${name}`),
);

/** Removes the fields that no manager can own. */
export function stripFields(set: FieldSet): FieldSet {
  return subtract(set, unownableFields);
}
