import type { JsonObject, Unstructured } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { findKindType } from '#apimachinery';
import { type Reading, readObject } from './read-fields.ts';

/** What a server does about fields that it does not know, or that stand there twice. */
export type FieldValidation = 'Strict' | 'Warn' | 'Ignore';

/** An object as a registry takes it. */
export interface DecodedObject {
  readonly object: Unstructured;
  /** For headers `Warning`: `unknown field "spec.replicaz"`. */
  readonly warnings: string[];
}

/**
 * An object as its type has it, for example after a patch. Of a custom resource, which has no type, only the metadata is read.
 * Throws Error with the real server's text for a wrong type, and for an unknown field if the validation is strict.
 */
export function checkObject(
  object: JsonObject,
  type: ApiType | undefined,
  validation: FieldValidation,
  repeated: Reading['repeated'] = new Map(),
): DecodedObject {
  const complaints = new Set<string>();
  const reading = { repeated, complaints };
  const read = type ? readObject(object, type, reading) : readCustomObject(object, reading);
  if (validation === 'Strict' && complaints.size > 0)
    throw new Error(`strict decoding error: ${[...complaints].join(', ')}`);
  return { object: read, warnings: validation === 'Warn' ? [...complaints] : [] };
}

const onlyMetadata = findKindType('v1', 'PartialObjectMetadata')!;

function readCustomObject({ metadata, ...fields }: JsonObject, reading: Reading): JsonObject {
  return { ...fields, ...readObject({ metadata }, onlyMetadata, reading) };
}
