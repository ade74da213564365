import type { Comparison } from './fields/compare-values.ts';
import { type FieldSet, isWithin, joinPath, subtract } from './fields/field-set.ts';

/**
 * Fields that the apiserver controls and no manager can own.
 * Upstream: apimachinery pkg/util/managedfields/internal/stripmeta.go.
 */
const unownableFields: FieldSet = new Set([
  'f:apiVersion',
  'f:kind',
  'f:metadata',
  ...[
    'name',
    'namespace',
    'creationTimestamp',
    'selfLink',
    'uid',
    'generation',
    'managedFields',
    'resourceVersion',
  ].map((name) => joinPath('f:metadata', `f:${name}`)),
]);

/** Removes the fields that no manager can own. */
export function stripFields(set: FieldSet): FieldSet {
  return subtract(set, unownableFields);
}

/**
 * Keeps the fields that a request can change: everything but `status` for the main resource, and
 * everything but `spec` for the status subresource.
 */
export function keepWritable(set: FieldSet, subresource: string | undefined): FieldSet {
  const ignored = { '': 'f:status', status: 'f:spec' }[subresource ?? ''];
  return ignored ? new Set([...set].filter((path) => !isWithin(path, ignored))) : set;
}

/** Applies `keepWritable` to each set of a comparison. */
export function keepWritableChanges(changes: Comparison, subresource?: string): Comparison {
  const keep = (set: FieldSet) => keepWritable(set, subresource);
  return {
    added: keep(changes.added),
    modified: keep(changes.modified),
    removed: keep(changes.removed),
  };
}
