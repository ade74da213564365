import {
  ApiError,
  type ApiResource,
  isReleased,
  keepServerFields,
  type Namespace,
  type Stored,
  type Unstructured,
  unlessGone,
} from 'course/kit';
import { isNamespace } from '../../apiserver/admission/request.ts';
import { statusSubresources } from '../../apiserver/admission/subresource-view.ts';
import type { FieldManager } from '../../objects/apply/field-manager.ts';
import { trackFields } from '../../objects/apply/track-fields.ts';
import { normalizeEmptyFields, restoreEmptyFields } from '../../objects/empty-fields.ts';
import type { ApiCall } from '../api-call.ts';
import type { WebResponse } from '../web-request.ts';
import { createFieldManager } from './field-manager.ts';
import { respondWithObject } from './format-response.ts';
import {
  checkCreatePreconditions,
  checkUpdatePreconditions,
  keepVersionPrecondition,
} from './preconditions.ts';
import { finishUpdate, prepareUpdate } from './prepare-update.ts';
import { warnAboutUnqualifiedFinalizers } from './request-metadata.ts';
import { getUnsupportedWarnings } from './unsupported-warnings.ts';
import { findView } from './views.ts';

/** What differs between a create, an update, a patch and an apply. */
export interface Write {
  /** The object to replace, or undefined to create one. */
  readonly stored: Stored<Unstructured> | undefined;
  /** `live` is the stored object as the client would read it. */
  build(live: Unstructured | undefined, fieldManager: FieldManager): BuiltObject;
}

export interface BuiltObject {
  /** The new object, decoded. */
  readonly sent: Unstructured;
  /** True for an apply, which records its owners before defaulting, and so owns no defaults. */
  readonly hasOwners?: boolean;
  /** Runs after the preconditions have been checked. Throws ApiError to reject the object. */
  readonly validate?: () => void;
}

/**
 * Performs a client's write to an object or a subresource, in upstream's order:
 *
 * 1. Build the new object.
 * 2. Record the owners of its fields. Except in an apply, the writer also owns their defaults.
 * 3. Check the preconditions.
 * 4. Reset the fields that this write can't change.
 * 5. In the registry, set defaults, run admission, settle the generation and the timestamps,
 *    validate, and write once.
 *
 * All of it is synchronous, so no other write can interleave.
 * Upstream: apiserver pkg/endpoints/handlers, create.go, update.go and patch.go.
 */
export function performWrite(call: ApiCall, { stored, build }: Write): WebResponse {
  const view = findView(call);
  const fieldManager = createFieldManager(call);
  const live = stored && normalizeEmptyFields(view.open(stored));
  const { sent, hasOwners, validate } = build(live, fieldManager);
  const object = hasOwners ? sent : withOwners(call, fieldManager, live, sent);

  if (!stored) {
    checkCreatePreconditions(call, object);
    validate?.();
    const created = create(call, object);
    const warnings = getUnsupportedWarnings(call, sent);
    return respondWithObject(call, created, { status: 201, warnings });
  }
  const whole = view.close(object, stored);
  checkUpdatePreconditions(call, object, stored);
  const prepared = keepVersionPrecondition(call, object, stored, () => {
    validate?.();
    return prepareUpdate(call, restoreEmptyFields(whole, stored), stored);
  });
  const updated = update(call, prepared, stored);
  call.warn(getUnsupportedWarnings(call, sent, stored));
  return respondWithObject(call, view.show(updated));
}

/**
 * Records the owners of an object as clients will see it: with its defaults, and with Go's empty
 * values. The object itself only gets its defaults in the registry.
 */
function withOwners(
  { resource, info, apiserver }: ApiCall,
  fieldManager: FieldManager,
  live: Unstructured | undefined,
  object: Unstructured,
): Unstructured {
  const { managedFields: sent, ...metadata } = object.metadata ?? {};
  const defaulted =
    info.subresource === 'scale' ? object : apiserver.applyDefaults(resource, object);
  const after = normalizeEmptyFields(defaulted, { keepsEmptyLists: true });
  // An empty list clears the owners, except that decoding a custom resource drops it.
  const withSent = resource.definition
    ? after
    : { ...after, metadata: { ...after.metadata, managedFields: sent } };
  const { managedFields } = trackFields(fieldManager, live, withSent).metadata!;
  return { ...object, metadata: { ...metadata, ...(managedFields && { managedFields }) } };
}

function create(call: ApiCall, object: Unstructured): Stored<Unstructured> {
  const { info, user, apiserver } = call;
  // An update or a patch that creates the object needs the `create` permission too.
  // Upstream: apiserver pkg/endpoints/handlers/update.go, withAuthorization.
  if (info.verb !== 'create') apiserver.auth.requireAccess({ ...info, verb: 'create', user });
  const { resourceVersion, ...metadata } = object.metadata ?? {};
  warnAboutUnqualifiedFinalizers(call, metadata.finalizers);
  try {
    const created = call.registry.create({ ...object, metadata });
    // Storage never sees a dry run, so nothing replaces the resourceVersion that was sent.
    return call.writeOptions.dryRun ? withResourceVersion(created, resourceVersion) : created;
  } catch (error) {
    throw explainTerminating(call, metadata.name, error);
  }
}

/** If a name is taken by an object that is being deleted, the error says so. */
function explainTerminating({ registry, info }: ApiCall, name = '', error: unknown): unknown {
  if (!(error instanceof ApiError) || error.status.reason !== 'AlreadyExists') return error;
  if (!unlessGone(() => registry.get(info.namespace, name))?.metadata.deletionTimestamp)
    return error;
  return new ApiError({ ...error.status, message: `object is being deleted: ${error.message}` });
}

function update(
  call: ApiCall,
  object: Unstructured,
  stored: Stored<Unstructured>,
): Stored<Unstructured> {
  const { apiserver, user, resource, info, writeOptions } = call;
  const { metadata } = keepServerFields(object, stored);
  const isRemoved = isReleased({ metadata }) && !hasNamespaceFinalizers(resource, object);
  // Only the registry's `update` has to remove an object that loses its last finalizer.
  const isStatus = statusSubresources.includes(info.subresource) && !isRemoved;
  const registry = apiserver.admit(user, resource, {
    ...writeOptions,
    hooks: {
      // The registry's `updateStatus` only takes the status, but its owners are in the metadata.
      ...(isStatus && { beforeDefaults: (input) => ({ ...input, metadata }) }),
      afterAdmission: (admitted, old) => finishUpdate(call, admitted, old),
    },
  });
  const updated = isStatus ? registry.updateStatus(object) : registry.update(object);
  // This version of a removed object was never stored, so it has no resourceVersion of its own.
  return isRemoved ? withResourceVersion(updated, stored.metadata.resourceVersion) : updated;
}

function withResourceVersion(
  object: Stored<Unstructured>,
  resourceVersion: string | undefined,
): Stored<Unstructured> {
  return resourceVersion
    ? { ...object, metadata: { ...object.metadata, resourceVersion } }
    : object;
}

function hasNamespaceFinalizers(resource: ApiResource, object: Unstructured): boolean {
  return isNamespace(resource) && Boolean((object as Namespace).spec?.finalizers?.length);
}
