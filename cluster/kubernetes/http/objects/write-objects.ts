import { type Stored, type Unstructured, unlessGone } from 'course/kit';
import { hasRestBehavior } from '../../apiserver/catalog/rest-behaviors.ts';
import { restoreEmptyFields } from '../../objects/empty-fields.ts';
import type { ApiCall } from '../api-call.ts';
import { decodeBody } from '../decode-body.ts';
import type { WebResponse } from '../web-request.ts';
import { respondWithObject } from './format-response.ts';
import { updateManagedFields } from './managed-fields.ts';
import {
  normalizeMetadata,
  validateMetadataUpdate,
  validateNewMetadata,
  validateUpdateTarget,
} from './request-metadata.ts';
import { getUnsupportedWarnings } from './unsupported-warnings.ts';
import { findView } from './views.ts';

/** Handles `POST`. */
export function createObject(call: ApiCall): WebResponse {
  const { object, warnings } = decodeBody(call);
  call.warn(warnings);
  return storeNew(call, updateManagedFields(call, undefined, normalizeMetadata(call, object)));
}

/** Stores a new object and responds with it. */
export function storeNew(call: ApiCall, object: Unstructured): WebResponse {
  const { info, user, apiserver } = call;
  // An update or a patch that creates the object needs the `create` permission too.
  // Upstream: apiserver pkg/endpoints/handlers/update.go, withAuthorization.
  if (info.verb !== 'create') apiserver.auth.requireAccess({ ...info, verb: 'create', user });
  validateNewMetadata(call, object);
  const created = call.registry.create(object);
  return respondWithObject(call, created, {
    status: 201,
    warnings: getUnsupportedWarnings(call, object),
  });
}

/** Handles `PUT` for an object or one of its subresources. */
export function updateObject(call: ApiCall): WebResponse {
  const { object, warnings } = decodeBody(call);
  call.warn(warnings);
  const normalized = normalizeMetadata(call, object);
  // Some resources let a PUT create a missing object. Skip that if the body has a UID, because then
  // the client meant an object that has since been deleted.
  if (
    hasRestBehavior(call.resource, 'createsOnUpdate') &&
    !normalized.metadata?.uid &&
    !findStored(call)
  ) {
    const metadata = { ...normalized.metadata, resourceVersion: undefined };
    return storeNew(call, updateManagedFields(call, undefined, { ...normalized, metadata }));
  }
  const before = findView(call).show(call.registry.get(call.info.namespace, call.info.name));
  validateUpdateTarget(call, object);
  return storeChanged(call, normalized, before);
}

/** Stores the client's modified version of `before` and responds with it. */
export function storeChanged(
  call: ApiCall,
  changed: Unstructured,
  before: Stored<Unstructured>,
): WebResponse {
  validateMetadataUpdate(call, changed, before);
  const view = findView(call);
  const written = view.store(call, restoreEmptyFields(changed, before));
  call.warn(getUnsupportedWarnings(call, changed, before));
  return respondWithObject(call, view.show(written));
}

/**
 * Returns the requested object, or undefined if it doesn't exist. For a subresource request, throws
 * ApiError 404 instead.
 */
export function findStored({ registry, info }: ApiCall): Stored<Unstructured> | undefined {
  const get = () => registry.get(info.namespace, info.name);
  return info.subresource ? get() : unlessGone(get);
}
