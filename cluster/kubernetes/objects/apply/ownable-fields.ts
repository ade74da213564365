import type { Comparison } from './fields/compare-values.ts';
import { type FieldSet, isWithin, joinPath, subtract } from './fields/field-set.ts';

/** What the apiserver itself decides. Upstream: apimachinery pkg/util/managedfields/internal/stripmeta.go. */
const ownedByNobody: FieldSet = new Set([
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

/** The fields of a set that a manager can own. */
export function stripFields(set: FieldSet): FieldSet {
  return subtract(set, ownedByNobody);
}

/** The fields that a request can change: all but the status, or all but the specification. */
export function keepWritable(set: FieldSet, subresource: string | undefined): FieldSet {
  const ignored = { '': 'f:status', status: 'f:spec' }[subresource ?? ''];
  return ignored ? new Set([...set].filter((path) => !isWithin(path, ignored))) : set;
}

/** What a request really changes. */
export function keepWritableChanges(changes: Comparison, subresource?: string): Comparison {
  const keep = (set: FieldSet) => keepWritable(set, subresource);
  return {
    added: keep(changes.added),
    modified: keep(changes.modified),
    removed: keep(changes.removed),
  };
}
