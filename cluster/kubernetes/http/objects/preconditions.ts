// What a request requires of the stored object. The registry checks this too, but doesn't report
// which precondition failed. Only a stale resourceVersion in an update is left to the registry.
// Upstream: apiserver pkg/registry/generic/registry/store.go and pkg/registry/rest/delete.go.
import {
  ApiError,
  conflict,
  type DeleteOptions,
  invalid,
  type Stored,
  type Unstructured,
} from 'course/kit';
import { invalidValue } from '#apimachinery';
import { hasRestBehavior } from '../../apiserver/catalog/rest-behaviors.ts';
import {
  customResourceKeyPrefix,
  resourceKeyPrefix,
} from '../../apiserver/registries/key-prefixes.ts';
import type { ApiCall } from '../api-call.ts';

/**
 * Throws ApiError 409 if a write names an object that no longer exists, and 500, as upstream does,
 * if a POST has a resourceVersion. Other writes that create an object ignore its resourceVersion.
 */
export function checkCreatePreconditions(call: ApiCall, { metadata = {} }: Unstructured): void {
  const { info, resource, writeOptions } = call;
  const { uid, resourceVersion } = metadata;
  if (info.verb === 'update' && uid) throw uidConflict(call, uid, '');
  if (info.verb === 'patch' && uid) {
    const message = `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`;
    throw conflict(resource, info.name, message);
  }
  const message = 'resourceVersion should not be set on objects to be created';
  if (info.verb === 'create' && resourceVersion && !writeOptions.dryRun)
    throw new ApiError({ code: 500, message });
}

/**
 * Throws ApiError 409 if an update is meant for another object, and 422 if it lacks a required
 * resourceVersion. A patch that changes the uid fails validation instead.
 */
export function checkUpdatePreconditions(
  call: ApiCall,
  { metadata = {} }: Unstructured,
  stored: Stored,
): void {
  const { info, resource } = call;
  const { uid, resourceVersion } = metadata;
  const isScale = info.subresource === 'scale';
  if (uid && uid !== stored.metadata.uid) {
    if (info.verb === 'update') throw uidConflict(call, uid, stored.metadata.uid);
    const scale = { group: resource.group, resource: `${resource.resource}/scale` };
    if (isScale && !resource.definition)
      throw conflict(scale, info.name, describeUids(uid, stored.metadata.uid));
  }
  if (resourceVersion || isScale || !hasRestBehavior(resource, 'needsVersion')) return;
  throw invalid({ group: resource.group, kind: resource.resource }, info.name, [
    invalidValue('metadata.resourceVersion', 0, 'must be specified for an update'),
  ]);
}

/**
 * Returns the result of `prepare` with the resourceVersion that was sent. Rejecting a stale one is the
 * job of the learner's registry, which goals and scenes show at work. That conflict also takes
 * precedence over any ApiError from `prepare`.
 */
export function keepVersionPrecondition(
  { resource, info }: ApiCall,
  { metadata: { resourceVersion } = {} }: Unstructured,
  stored: Stored,
  prepare: () => Unstructured,
): Unstructured {
  if (!resourceVersion || resourceVersion === stored.metadata.resourceVersion) return prepare();
  try {
    const prepared = prepare();
    return { ...prepared, metadata: { ...prepared.metadata, resourceVersion } };
  } catch (error) {
    throw error instanceof ApiError ? conflict(resource, info.name) : error;
  }
}

/** Throws ApiError 409 if a deletion is meant for another object or another version of it. */
export function checkDeletePreconditions(
  call: ApiCall,
  { preconditions }: DeleteOptions,
  { metadata }: Stored,
): void {
  const { group, kind } = call.resource;
  for (const [field, label, likelyCause] of [
    ['uid', 'UID', 'deleted and then recreated'],
    ['resourceVersion', 'ResourceVersion', 'modified'],
  ] as const) {
    const expected = preconditions?.[field];
    if (!expected || expected === metadata[field]) continue;
    const message = `the ${label} in the precondition (${expected}) does not match the ${label} in record (${metadata[field]}). The object might have been ${likelyCause}`;
    throw conflict({ group, resource: kind }, metadata.name, message);
  }
}

/** The resources that the real apiserver stores under another name. */
const upstreamKeys: ReadonlyMap<string, string> = new Map([
  ['apiservices', 'apiregistration.k8s.io/apiservices'],
  ['customresourcedefinitions', 'apiextensions.k8s.io/customresourcedefinitions'],
  ['endpoints', 'services/endpoints'],
  ['ingresses', 'ingress'],
  ['nodes', 'minions'],
  ['replicationcontrollers', 'controllers'],
  ['services', 'services/specs'],
]);

function uidConflict(
  { resource, info, writeOptions }: ApiCall,
  expected: string,
  actual: string,
): ApiError {
  const prefix = resource.definition
    ? customResourceKeyPrefix(resource)
    : resourceKeyPrefix({ resource: upstreamKeys.get(resource.resource) ?? resource.resource });
  const path = prefix + [info.namespace, info.name].filter(Boolean).join('/');
  const key = writeOptions.dryRun ? path.replace('/registry', '') : path;
  const message = `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: ${describeUids(expected, actual)}`;
  return conflict(resource, info.name, message);
}

function describeUids(expected: string, actual: string): string {
  return `Precondition failed: UID in precondition: ${expected}, UID in object meta: ${actual}`;
}
