import { formatTime, type ManagedFieldsEntry, type Unstructured } from 'course/kit';
import { type FieldSet, isEmpty } from './fields/field-set.ts';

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

/**
 * Decodes an object's `managedFields`. Of several entries for one manager, the last counts. Returns
 * undefined if any entry is invalid.
 */
export function readOwners(object: Unstructured | undefined): Owner[] | undefined {
  const entries = object?.metadata?.managedFields ?? [];
  if (!entries.every(isValidEntry)) return undefined;
  return [...new Map(entries.map(readOwner).map((each) => [identifyWriter(each), each])).values()];
}

/**
 * Returns the object with these owners as its `managedFields`, in upstream's order. Omits owners
 * without fields.
 */
export function writeOwners(object: Unstructured, owners: readonly Owner[]): Unstructured {
  const managedFields = owners
    .filter(({ fields }) => !isEmpty(fields))
    .sort(compareOwners)
    .map(writeOwner);
  const { managedFields: _, ...metadata } = object.metadata ?? {};
  return {
    ...object,
    metadata: managedFields.length > 0 ? { ...metadata, managedFields } : metadata,
  };
}

/** Returns a manager's identity as text. For an apply, the API version isn't part of it. */
export function identifyWriter({ manager, operation, apiVersion, subresource }: Writer): string {
  const version = operation === 'Update' ? apiVersion : undefined;
  return JSON.stringify({ manager, operation, version, subresource: subresource || undefined });
}

/** Returns the owner that is the same manager as `writer`. */
export function findOwner(owners: readonly Owner[], writer: Writer): Owner | undefined {
  const identity = identifyWriter(writer);
  return owners.find((owner) => identifyWriter(owner) === identity);
}

/** Returns the `time` field of a `managedFields` entry. */
export function timeField(now: number): { time: string } {
  return { time: formatTime(now) };
}

function isValidEntry({ operation, apiVersion, fieldsType }: ManagedFieldsEntry): boolean {
  return ['Apply', 'Update'].includes(operation ?? '') && !!apiVersion && fieldsType === 'FieldsV1';
}

function readOwner({ fieldsType: _, fieldsV1, ...entry }: ManagedFieldsEntry): Owner {
  return { ...(entry as Writer), fields: (fieldsV1 ?? {}) as FieldSet };
}

function writeOwner({ fields, ...owner }: Owner): ManagedFieldsEntry {
  return { ...owner, fieldsType: 'FieldsV1', fieldsV1: fields };
}

/** Upstream: apimachinery pkg/util/managedfields/internal/managedfields.go, sortEncodedManagedFields. */
function compareOwners(a: Owner, b: Owner): number {
  const sortKey = ({ operation, time = '', manager, apiVersion, subresource = '' }: Owner) =>
    [operation, time, manager, apiVersion, subresource].join('\0');
  return sortKey(a) < sortKey(b) ? -1 : 1;
}
