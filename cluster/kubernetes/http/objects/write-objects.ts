import { ApiError, type Stored, type Unstructured } from 'course/kit';
import { refuseRequest } from '../../apiserver/auth/refusal.ts';
import { hasHabit } from '../../apiserver/catalog/habits.ts';
import { keepEmptyFields } from '../../objects/empty-fields.ts';
import type { ApiCall } from '../api-call.ts';
import { readSentObject } from '../bodies.ts';
import type { WebAnswer } from '../web-request.ts';
import { warnOfOnlyStored } from './only-stored.ts';
import { answerStored } from './present.ts';
import {
  checkChangedMetadata,
  checkNewMetadata,
  checkTarget,
  placeObject,
} from './sent-metadata.ts';
import { track } from './track-fields.ts';
import { findView } from './views.ts';

/** `POST`: a new object. */
export function createObject(call: ApiCall): WebAnswer {
  const { object, warnings } = readSentObject(call);
  call.warn(warnings);
  return storeNew(call, track(call, undefined, placeObject(call, object)));
}

/** Stores an object that was not there, and answers with it. */
export function storeNew(call: ApiCall, object: Unstructured): WebAnswer {
  if (call.info.verb !== 'create') authorizeCreation(call);
  checkNewMetadata(call, object);
  const created = call.registry.create(object);
  return answerStored(call, created, { status: 201, warnings: warnOfOnlyStored(call, object) });
}

/** The guards were asked about an update or a patch. Upstream: apiserver pkg/endpoints/handlers/update.go, withAuthorization. */
function authorizeCreation({ info, user, door }: ApiCall): void {
  const attributes = { ...info, verb: 'create', user };
  const { allowed, reason } = door.guards.authorize(attributes);
  if (!allowed) throw refuseRequest(attributes, reason);
}

/** `PUT`: the new state of an object, of its status or of its size. */
export function updateObject(call: ApiCall): WebAnswer {
  const { object, warnings } = readSentObject(call);
  call.warn(warnings);
  const placed = placeObject(call, object);
  // With a uid, the client means an object that is gone.
  if (hasHabit(call.resource, 'createsOnUpdate') && !placed.metadata?.uid && !findStored(call)) {
    const metadata = { ...placed.metadata, resourceVersion: undefined };
    return storeNew(call, track(call, undefined, { ...placed, metadata }));
  }
  const before = findView(call).show(call.registry.get(call.info.namespace, call.info.name));
  checkTarget(call, object);
  return storeChanged(call, placed, before);
}

/** Stores what a client has made of what it saw, and answers with it. */
export function storeChanged(
  call: ApiCall,
  changed: Unstructured,
  before: Stored<Unstructured>,
): WebAnswer {
  checkChangedMetadata(call, changed, before);
  const view = findView(call);
  const written = view.store(call, keepEmptyFields(changed, before));
  call.warn(warnOfOnlyStored(call, changed, before));
  return answerStored(call, view.show(written));
}

/** The object that a call names, if it is there. Throws ApiError 404 for a subresource of one that is not. */
export function findStored({ registry, info }: ApiCall): Stored<Unstructured> | undefined {
  try {
    return registry.get(info.namespace, info.name);
  } catch (error) {
    if (error instanceof ApiError && error.code === 404 && !info.subresource) return undefined;
    throw error;
  }
}
