import { ApiError } from '../api-error.ts';
import type { Client } from '../client.ts';
import type { Expectations } from '../controller/expectations.ts';
import { keyOf } from '../controller/object-key.ts';
import type { EndpointSlice, Service, Stored } from '../kubernetes.ts';

/** The slices to write, in any order. */
export interface SliceChanges {
  /** New slices. */
  readonly create: readonly EndpointSlice[];
  /** Existing slices, in their desired state. */
  readonly update: readonly Stored<EndpointSlice>[];
  /** Existing slices that are no longer needed, unmodified. */
  readonly delete: readonly Stored<EndpointSlice>[];
}

/** The dependencies for writing slices. */
export interface SliceWriting {
  readonly client: Client;
  readonly expectations: Expectations;
}

/**
 * Creates, updates and deletes slices, in that order. Deleting a missing slice is fine. Any other error is thrown and stops
 * the writes. Creates nothing for a Service that is being deleted.
 */
export function writeSlices(
  { client, expectations }: SliceWriting,
  service: Stored<Service>,
  changes: SliceChanges,
): void {
  if (!service.metadata.deletionTimestamp)
    createSlices({ client, expectations }, keyOf(service), changes.create);
  for (const slice of changes.update) client.update('endpointslices', slice);
  for (const { metadata } of changes.delete) {
    try {
      client.delete('endpointslices', metadata.namespace ?? '', metadata.name);
    } catch (error) {
      if (!(error instanceof ApiError && error.code === 404)) throw error;
    }
  }
}

function createSlices(
  { client, expectations }: SliceWriting,
  key: string,
  slices: readonly EndpointSlice[],
): void {
  if (slices.length > 0) expectations.expectCreations(key, slices.length);
  let created = 0;
  try {
    for (const slice of slices) {
      client.create('endpointslices', slice);
      created += 1;
    }
  } finally {
    // These slices were rejected or never attempted, so they'll never reach the cache.
    for (; created < slices.length; created++) expectations.creationObserved(key);
  }
}
