import type { JsonObject, Unstructured } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { findKindType } from '#apimachinery';
import { type DecodeContext, readObject } from './read-fields.ts';

/** How the server treats unknown and duplicate fields. */
export type FieldValidation = 'Strict' | 'Warn' | 'Ignore';

/** An object that's ready for the registry. */
export interface DecodedObject {
  readonly object: Unstructured;
  /** Messages for `Warning` headers, such as `unknown field "spec.replicaz"`. */
  readonly warnings: string[];
}

/**
 * Checks an object against its type and normalizes it, for example after a patch. For a custom
 * resource, which has no type, only the metadata is checked. Throws upstream's error for a type
 * mismatch, and for an unknown field under strict validation.
 */
export function checkObject(
  object: JsonObject,
  type: ApiType | undefined,
  validation: FieldValidation,
  duplicateKeys: DecodeContext['duplicateKeys'] = new Map(),
): DecodedObject {
  const strictErrors = new Set<string>();
  const context = { duplicateKeys, strictErrors };
  const decoded = type ? readObject(object, type, context) : readCustomObject(object, context);
  if (validation === 'Strict' && strictErrors.size > 0)
    throw new Error(`strict decoding error: ${[...strictErrors].join(', ')}`);
  return { object: decoded, warnings: validation === 'Warn' ? [...strictErrors] : [] };
}

const metadataOnlyType = findKindType('v1', 'PartialObjectMetadata')!;

function readCustomObject({ metadata, ...fields }: JsonObject, context: DecodeContext): JsonObject {
  return { ...fields, ...readObject({ metadata }, metadataOnlyType, context) };
}
