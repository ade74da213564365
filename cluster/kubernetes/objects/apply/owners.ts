import { formatTime, type ManagedFieldsEntry, type Unstructured } from 'course/kit';
import { decodeFields, encodeFields, type FieldSet } from './fields/field-set.ts';

/** Who owns which fields of an object, and since when. One entry of `metadata.managedFields`. */
export interface Owner {
  readonly manager: string;
  readonly operation: 'Apply' | 'Update';
  readonly apiVersion: string;
  readonly subresource?: string;
  readonly time?: string;
  readonly fields: FieldSet;
}

/** Who writes, and how. */
export type Writer = Omit<Owner, 'fields' | 'time'>;

/** Describes who writes. A main resource has no subresource, and says nothing of it. */
export function describeWriter(
  manager: string,
  operation: Writer['operation'],
  apiVersion = 'v1',
  subresource = '',
): Writer {
  return { manager, operation, apiVersion, ...(subresource && { subresource }) };
}

/** The owners of an object's fields; undefined when `managedFields` makes no sense. */
export function readOwners(object: Unstructured | undefined): Owner[] | undefined {
  const entries = object?.metadata?.managedFields ?? [];
  return entries.every(makesSense) ? entries.map(readOwner) : undefined;
}

/** The object with these owners, in the order of the apiserver. Those without any field are left out. */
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

/** Whether both are the same manager. One that applies stays the same with another version of the API. */
export function isSameWriter(a: Writer, b: Writer): boolean {
  return (
    a.manager === b.manager &&
    a.operation === b.operation &&
    (a.subresource ?? '') === (b.subresource ?? '') &&
    (a.operation === 'Apply' || a.apiVersion === b.apiVersion)
  );
}

/** A time for `managedFields`. */
export function stamp(now: number): { time: string } {
  return { time: formatTime(now) };
}

function makesSense({ operation, apiVersion, fieldsType }: ManagedFieldsEntry): boolean {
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
  const toText = ({ operation, time = '', manager, apiVersion, subresource = '' }: Owner) =>
    [operation, time, manager, apiVersion, subresource].join('\0');
  return toText(a) < toText(b) ? -1 : 1;
}
