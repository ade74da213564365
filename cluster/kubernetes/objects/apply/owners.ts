import { formatTime, type ManagedFieldsEntry, type Unstructured } from 'course/kit';
import { decodeFields, encodeFields, type FieldSet } from './fields/field-set.ts';

/** A decoded entry of `metadata.managedFields`: a manager and the fields that it owns. */
export interface Owner {
  readonly manager: string;
  readonly operation: 'Apply' | 'Update';
  readonly apiVersion: string;
  readonly subresource?: string;
  readonly time?: string;
  readonly fields: FieldSet;
}

/** The identity of a field manager. */
export type Writer = Omit<Owner, 'fields' | 'time'>;

/** Creates a manager's identity, omitting `subresource` for the main resource. */
export function createWriter(
  manager: string,
  operation: Writer['operation'],
  apiVersion = 'v1',
  subresource = '',
): Writer {
  return { manager, operation, apiVersion, ...(subresource && { subresource }) };
}

/** Decodes an object's `managedFields`. Returns undefined if any entry is invalid. */
export function readOwners(object: Unstructured | undefined): Owner[] | undefined {
  const entries = object?.metadata?.managedFields ?? [];
  return entries.every(isValidEntry) ? entries.map(readOwner) : undefined;
}

/**
 * Returns the object with these owners as its `managedFields`, in upstream's order. Omits owners
 * without fields.
 */
export function writeOwners(object: Unstructured, owners: readonly Owner[]): Unstructured {
  const managedFields = owners
    .filter(({ fields }) => fields.size > 0)
    .sort(compareOwners)
    .map(writeOwner);
  const { managedFields: _, ...metadata } = object.metadata ?? {};
  return {
    ...object,
    metadata: managedFields.length > 0 ? { ...metadata, managedFields } : metadata,
  };
}

/** Returns true if both are the same manager. For an apply, the API version doesn't matter. */
export function isSameWriter(a: Writer, b: Writer): boolean {
  return (
    a.manager === b.manager &&
    a.operation === b.operation &&
    (a.subresource ?? '') === (b.subresource ?? '') &&
    (a.operation === 'Apply' || a.apiVersion === b.apiVersion)
  );
}

/** Returns the `time` field of a `managedFields` entry. */
export function timeField(now: number): { time: string } {
  return { time: formatTime(now) };
}

function isValidEntry({ operation, apiVersion, fieldsType }: ManagedFieldsEntry): boolean {
  return ['Apply', 'Update'].includes(operation ?? '') && !!apiVersion && fieldsType === 'FieldsV1';
}

function readOwner({ fieldsType: _, fieldsV1, ...entry }: ManagedFieldsEntry): Owner {
  return { ...(entry as Writer), fields: decodeFields(fieldsV1 ?? {}) };
}

function writeOwner({ fields, ...owner }: Owner): ManagedFieldsEntry {
  return { ...owner, fieldsType: 'FieldsV1', fieldsV1: encodeFields(fields) };
}

/** Upstream: apimachinery pkg/util/managedfields/internal/managedfields.go, sortEncodedManagedFields. */
function compareOwners(a: Owner, b: Owner): number {
  const sortKey = ({ operation, time = '', manager, apiVersion, subresource = '' }: Owner) =>
    [operation, time, manager, apiVersion, subresource].join('\0');
  return sortKey(a) < sortKey(b) ? -1 : 1;
}
