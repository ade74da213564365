import { type Stored, type Unstructured, unlessGone } from 'course/kit';
import { hasRestBehavior } from '../../apiserver/catalog/rest-behaviors.ts';
import type { ApiCall } from '../api-call.ts';
import { decodeBody } from '../decode-body.ts';
import type { WebResponse } from '../web-request.ts';
import { normalizeMetadata, requireName } from './request-metadata.ts';
import { performWrite } from './write-pipeline.ts';

/** Handles `POST`. */
export function createObject(call: ApiCall): WebResponse {
  const { object, warnings } = decodeBody(call);
  call.warn(warnings);
  const {
    deletionTimestamp: _,
    deletionGracePeriodSeconds: __,
    ...metadata
  } = object.metadata ?? {};
  const sent = normalizeMetadata(call, { ...object, metadata });
  return performWrite(call, { stored: undefined, build: () => ({ sent }) });
}

/** Handles `PUT` for an object or one of its subresources. */
export function updateObject(call: ApiCall): WebResponse {
  const { object, warnings } = decodeBody(call);
  call.warn(warnings);
  const sent = normalizeMetadata(call, object);
  requireName(call, object);
  const stored = findStored(call);
  return performWrite(call, { stored, build: () => ({ sent }) });
}

/**
 * Returns the object that a PUT or an apply refers to, or undefined if the request creates it.
 * Throws ApiError 404 if it can't. An apply can create any kind, except through a subresource.
 */
export function findStored(
  { registry, resource, info }: ApiCall,
  { isApply = false } = {},
): Stored<Unstructured> | undefined {
  const get = () => registry.get(info.namespace, info.name);
  const mayCreate = hasRestBehavior(resource, 'createsOnUpdate') || (isApply && !info.subresource);
  return mayCreate ? unlessGone(get) : get();
}
