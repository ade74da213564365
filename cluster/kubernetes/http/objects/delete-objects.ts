import { type DeleteOptions, formatTime, type Stored } from 'course/kit';
import { hasRestBehavior } from '../../apiserver/catalog/rest-behaviors.ts';
import type { ApiCall } from '../api-call.ts';
import { getDeleteRegistry, readDeleteOptions } from '../options/delete-options.ts';
import { readListOptions } from '../options/list-options.ts';
import { createSuccessStatus, jsonResponse } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';
import { respondWithList, respondWithObject } from './format-response.ts';
import { checkDeletePreconditions } from './preconditions.ts';

/** Handles `DELETE` for a single object. */
export function deleteObject(call: ApiCall): WebResponse {
  const { info, resource } = call;
  const { namespace, name } = info;
  const options = readDeleteOptions(call);
  const registry = getDeleteRegistry(call, options);
  const before = registry.get(namespace, name);
  checkDeletePreconditions(call, options, before);
  const remaining = isAlreadyTerminating(before, options)
    ? registry.delete(namespace, name, { ...options, propagationPolicy: undefined })
    : registry.delete(namespace, name, options);
  if (remaining) return respondWithObject(call, remaining);
  if (hasRestBehavior(resource, 'returnsDeleted')) {
    // The response has the revision of the deletion, which is the latest one.
    const latest = options.dryRun?.length ? before : registry.list(namespace, { limit: 1 });
    const metadata = { ...before.metadata, resourceVersion: latest.metadata.resourceVersion };
    return respondWithObject(call, markDeleted(call, { ...before, metadata }));
  }
  const { group, resource: kind } = resource;
  const { uid } = before.metadata;
  return jsonResponse(
    createSuccessStatus({ details: { name, ...(group && { group }), kind, uid } }),
  );
}

/** Handles `DELETE` for a collection: deletes every object that matches the selectors. */
export function deleteCollection(call: ApiCall): WebResponse {
  const options = readDeleteOptions(call);
  const registry = getDeleteRegistry(call, options);
  const list = registry.list(call.info.namespace, readListOptions(call.query));
  for (const { metadata } of list.items)
    registry.delete(metadata.namespace ?? '', metadata.name, options);
  return respondWithList(call, list);
}

/**
 * During a grace period, a deletion that doesn't shorten it changes nothing, not even finalizers.
 * Upstream: apiserver pkg/registry/rest/delete.go, BeforeDelete.
 */
function isAlreadyTerminating({ metadata }: Stored, options: DeleteOptions): boolean {
  const { deletionGracePeriodSeconds: current = 0 } = metadata;
  return current > 0 && (options.gracePeriodSeconds ?? current) >= current;
}

/** Sets the deletion fields on a Pod, which gets them even when it's deleted immediately. */
function markDeleted({ resource, apiserver }: ApiCall, object: Stored): Stored {
  if (resource.resource !== 'pods') return object;
  const { generation = 0, deletionTimestamp } = object.metadata;
  const deletionFields = {
    generation: deletionTimestamp ? generation : generation + 1,
    deletionTimestamp: formatTime(apiserver.clock.now()),
    deletionGracePeriodSeconds: 0,
  };
  return { ...object, metadata: { ...object.metadata, ...deletionFields } };
}
