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
  return performWrite(call, { stored: undefined, build: () => sent });
}

/** Handles `PUT` for an object or one of its subresources. */
export function updateObject(call: ApiCall): WebResponse {
  const { object, warnings } = decodeBody(call);
  call.warn(warnings);
  const sent = normalizeMetadata(call, object);
  requireName(call, object);
  const stored = findStored(call, hasRestBehavior(call.resource, 'createsOnUpdate'));
  return performWrite(call, { stored, build: () => sent });
}

/**
 * Returns the requested object, or undefined if it doesn't exist and the request may create it.
 * Otherwise, throws ApiError 404. A write to a subresource never creates an object.
 */
export function findStored(
  { registry, info }: ApiCall,
  mayCreate: boolean,
): Stored<Unstructured> | undefined {
  const get = () => registry.get(info.namespace, info.name);
  return mayCreate && !info.subresource ? unlessGone(get) : get();
}
