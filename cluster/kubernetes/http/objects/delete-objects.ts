import { conflict, type DeleteOptions, formatTime, type Stored } from 'course/kit';
import { hasRestBehavior } from '../../apiserver/catalog/rest-behaviors.ts';
import type { ApiCall } from '../api-call.ts';
import { getDeleteRegistry, readDeleteOptions } from '../options/delete-options.ts';
import { readListOptions } from '../options/list-options.ts';
import { createSuccessStatus, jsonResponse } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';
import { respondWithList, respondWithObject } from './format-response.ts';

/** Handles `DELETE` for a single object. */
export function deleteObject(call: ApiCall): WebResponse {
  const { info, resource } = call;
  const { namespace, name } = info;
  const options = readDeleteOptions(call);
  const registry = getDeleteRegistry(call, options);
  const before = registry.get(namespace, name);
  checkPreconditions(call, options, before);
  const remaining = registry.delete(namespace, name, options);
  if (remaining) return respondWithObject(call, remaining);
  if (hasRestBehavior(resource, 'returnsDeleted'))
    return respondWithObject(call, markDeleted(call, before));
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
 * The registry checks preconditions too, but doesn't report which one failed.
 * Upstream: apiserver pkg/registry/rest/delete.go.
 */
function checkPreconditions(call: ApiCall, options: DeleteOptions, { metadata }: Stored): void {
  const { group, kind } = call.resource;
  for (const [field, label, likelyCause] of [
    ['uid', 'UID', 'deleted and then recreated'],
    ['resourceVersion', 'ResourceVersion', 'modified'],
  ] as const) {
    const expected = options.preconditions?.[field];
    if (!expected || expected === metadata[field]) continue;
    const message = `the ${label} in the precondition (${expected}) does not match the ${label} in record (${metadata[field]}). The object might have been ${likelyCause}`;
    throw conflict({ group, resource: kind }, metadata.name, message);
  }
}

/** Sets the deletion fields on a Pod, which gets them even when it's deleted immediately. */
function markDeleted({ resource, apiserver }: ApiCall, object: Stored): Stored {
  if (resource.resource !== 'pods') return object;
  const deletionFields = {
    deletionTimestamp: formatTime(apiserver.clock.now()),
    deletionGracePeriodSeconds: 0,
  };
  return { ...object, metadata: { ...object.metadata, ...deletionFields } };
}
