import {
  ApiError,
  badRequest,
  invalid,
  type ObjectMeta,
  type Stored,
  type Unstructured,
} from 'course/kit';
import { forbiddenValue, immutableFieldMessage, invalidValue } from '#apimachinery';
import { hasHabit } from '../../apiserver/catalog/habits.ts';
import { findShortFinalizers } from '../../apiserver/defaults-and-validation/fields/metadata.ts';
import type { ApiCall } from '../api-call.ts';

/** The object with the place that the URL says, and each owner once. Throws ApiError 400 when the object itself says another place. */
export function placeObject(call: ApiCall, object: Unstructured): Unstructured {
  const { info, resource } = call;
  const { selfLink: _, ...metadata }: ObjectMeta & { selfLink?: string } = object.metadata ?? {};
  const { name = '', namespace = '' } = metadata;
  if (info.name && name && name !== info.name)
    throw badRequest(
      `the name of the object (${name}) does not match the name on the URL (${info.name})`,
    );
  if (namespace && namespace !== info.namespace && resource.namespaced)
    throw badRequest(
      'the namespace of the provided object does not match the namespace sent on the request',
    );
  const place = {
    ...(info.name && { name: info.name }),
    ...(resource.namespaced && { namespace: info.namespace }),
  };
  return { ...object, metadata: { ...dropRepeatedOwners(call, metadata), ...place } };
}

/** Upstream: apiserver pkg/endpoints/handlers/rest.go, dedupOwnerReferences. */
function dropRepeatedOwners({ warn }: ApiCall, metadata: ObjectMeta): ObjectMeta {
  const { ownerReferences: owners = [] } = metadata;
  const texts = owners.map((owner) => JSON.stringify(owner));
  const repeated = owners.filter((_, i) => texts.indexOf(texts[i]!) < i);
  if (repeated.length === 0) return metadata;
  warn([
    `.metadata.ownerReferences contains duplicate entries; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: ${repeated.map(({ uid }) => uid).join(', ')}`,
  ]);
  return { ...metadata, ownerReferences: owners.filter((_, i) => texts.indexOf(texts[i]!) === i) };
}

/** Throws ApiError 500, as the real server does, for a new object that has a version. A dry run takes it. */
export function checkNewMetadata(call: ApiCall, { metadata = {} }: Unstructured): void {
  const message = 'resourceVersion should not be set on objects to be created';
  if (metadata.resourceVersion && !call.query.get('dryRun'))
    throw new ApiError({ code: 500, message });
  warnOfShortFinalizers(call, metadata.finalizers);
}

/** Throws ApiError 400 or 422 if a PUT does not say what it replaces. Upstream: apiserver pkg/registry/generic/registry/store.go. */
export function checkTarget({ info, resource }: ApiCall, { metadata = {} }: Unstructured): void {
  if (!metadata.name)
    throw badRequest(
      `the name of the object (${info.name} based on URL) was undeterminable: name must be provided`,
    );
  if (metadata.resourceVersion || info.subresource === 'scale') return;
  if (!hasHabit(resource, 'needsVersion')) return;
  throw invalid({ group: resource.group, kind: resource.resource }, info.name, [
    invalidValue('metadata.resourceVersion', 0, 'must be specified for an update'),
  ]);
}

/**
 * Throws ApiError 422 if a client changes what only a deletion may change. The cluster's own deletions go through the same
 * registries, so these cannot check it. Upstream: apimachinery pkg/api/validation/objectmeta.go, ValidateObjectMetaAccessorUpdate.
 */
export function checkChangedMetadata(call: ApiCall, sent: Unstructured, before: Stored): void {
  const [next, old] = [sent.metadata ?? {}, before.metadata];
  const isStale = next.resourceVersion && next.resourceVersion !== old.resourceVersion;
  // A stale one gets a conflict.
  if (isStale || call.info.subresource) return;
  const added = next.finalizers?.filter((name) => !old.finalizers?.includes(name)) ?? [];
  const late = `no new finalizers can be added if the object is being deleted, found new finalizers []string{${added.map((name) => JSON.stringify(name)).join(', ')}}`;
  const isNewUid = call.info.verb === 'patch' && next.uid && next.uid !== old.uid;
  const errors = [
    ...(old.deletionTimestamp && added[0] ? [forbiddenValue('metadata.finalizers', late)] : []),
    ...(isNewUid ? [invalidValue('metadata.uid', next.uid, immutableFieldMessage)] : []),
    ...(['deletionTimestamp', 'deletionGracePeriodSeconds'] as const)
      .filter((name) => !old.deletionTimestamp && next[name] !== undefined)
      .map((name) => invalidValue(`metadata.${name}`, next[name], immutableFieldMessage)),
  ];
  if (errors.length > 0) throw invalid(call.resource, old.name, errors);
  warnOfShortFinalizers(call, added);
}

/** Upstream: apiextensions-apiserver pkg/registry/customresource/validator.go. */
function warnOfShortFinalizers({ resource, warn }: ApiCall, names: readonly string[] = []): void {
  if (!resource.definition) return;
  warn(
    findShortFinalizers(names).map(
      (name) =>
        `metadata.finalizers: ${JSON.stringify(name)}: prefer a domain-qualified finalizer name to avoid accidental conflicts with other finalizer writers`,
    ),
  );
}
