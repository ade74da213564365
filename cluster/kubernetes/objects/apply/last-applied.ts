import type { Unstructured } from 'course/kit';
import { compareValues, listDifferences } from './fields/compare-values.ts';
import { type FieldSet, noFields, subtract } from './fields/field-set.ts';
import { listFields } from './fields/list-fields.ts';
import type { MergeSchema } from './fields/merge-schema.ts';

const annotation = 'kubectl.kubernetes.io/last-applied-configuration';

/**
 * Returns the fields that a client-side `kubectl apply` set and that haven't changed since.
 * `kubectl` may take them over without a conflict.
 * Upstream: apimachinery pkg/util/managedfields/internal/lastappliedmanager.go.
 */
export function listLastApplied(live: Unstructured, schema: MergeSchema): FieldSet {
  const text = live.metadata?.annotations?.[annotation];
  const last = text ? parseObject(text) : undefined;
  if (!last || last.apiVersion !== live.apiVersion) return noFields;
  return subtract(listFields(last, schema), listDifferences(compareValues(last, live, schema)));
}

/**
 * Updates the last-applied annotation if the object has one, so that `kubectl apply` works with and
 * without `--server-side`.
 */
export function updateLastApplied(object: Unstructured, applied: Unstructured): Unstructured {
  const { metadata } = object;
  if (!metadata?.annotations?.[annotation]) return object;
  const annotations = { ...metadata.annotations, [annotation]: encodeApplied(applied) };
  return { ...object, metadata: { ...metadata, annotations } };
}

/** Serializes exactly as kubectl does. Otherwise, its next `apply` would see a spurious change. */
function encodeApplied({ metadata = {}, ...applied }: Unstructured): string {
  const { [annotation]: _, ...others } = metadata.annotations ?? {};
  const annotations = Object.fromEntries(
    Object.entries(others).map(([key, text]) => [key, text ?? '']),
  );
  const cleanedMetadata = metadata.annotations ? { ...metadata, annotations } : metadata;
  const text = JSON.stringify({ ...applied, metadata: cleanedMetadata }, (_, value: unknown) =>
    sortFields(value),
  );
  return `${text.replace(/[<>&\u2028\u2029]/g, escapeCharacter)}\n`;
}

function sortFields(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function escapeCharacter(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

function parseObject(text: string): Unstructured | undefined {
  try {
    return JSON.parse(text) as Unstructured;
  } catch {
    return undefined;
  }
}
