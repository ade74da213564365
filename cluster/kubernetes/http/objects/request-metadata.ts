import { badRequest, invalid, type ObjectMeta, type Stored, type Unstructured } from 'course/kit';
import { immutableFieldMessage, invalidValue } from '#apimachinery';
import { findUnqualifiedFinalizers } from '../../apiserver/defaults-and-validation/fields/metadata.ts';
import {
  forbiddenIf,
  invalidIf,
} from '../../apiserver/defaults-and-validation/fields/validators.ts';
import type { ApiCall } from '../api-call.ts';

/**
 * Sets the object's name and namespace from the URL and removes duplicate owner references. Throws
 * ApiError 400 if the object contradicts the URL.
 */
export function normalizeMetadata(call: ApiCall, object: Unstructured): Unstructured {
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
  const fromUrl = {
    ...(info.name && { name: info.name }),
    ...(resource.namespaced && { namespace: info.namespace }),
  };
  return { ...object, metadata: { ...dedupOwnerReferences(call, metadata), ...fromUrl } };
}

/** Upstream: apiserver pkg/endpoints/handlers/rest.go, dedupOwnerReferences. */
function dedupOwnerReferences({ warn }: ApiCall, metadata: ObjectMeta): ObjectMeta {
  const { ownerReferences: owners = [] } = metadata;
  const serialized = owners.map((owner) => JSON.stringify(owner));
  const duplicates = owners.filter((_, i) => serialized.indexOf(serialized[i]!) < i);
  if (duplicates.length === 0) return metadata;
  warn([
    `.metadata.ownerReferences contains duplicate entries; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: ${duplicates.map(({ uid }) => uid).join(', ')}`,
  ]);
  return {
    ...metadata,
    ownerReferences: owners.filter((_, i) => serialized.indexOf(serialized[i]!) === i),
  };
}

/** Throws ApiError 400 if the object of a PUT or an apply has no name. */
export function requireName({ info }: ApiCall, { metadata }: Unstructured): void {
  if (metadata?.name) return;
  throw badRequest(
    `the name of the object (${info.name} based on URL) was undeterminable: name must be provided`,
  );
}

/**
 * Throws ApiError 422 if a client changes metadata that only a deletion may change. The registries
 * can't check this, because the cluster's own deletions go through them too.
 * Upstream: apimachinery pkg/api/validation/objectmeta.go, ValidateObjectMetaAccessorUpdate.
 */
export function validateMetadataUpdate(call: ApiCall, sent: Unstructured, before: Stored): void {
  const next = sent.metadata ?? {};
  const old = before.metadata;
  const added = next.finalizers?.filter((name) => !old.finalizers?.includes(name)) ?? [];
  const finalizerMessage = `no new finalizers can be added if the object is being deleted, found new finalizers []string{${added.map((name) => JSON.stringify(name)).join(', ')}}`;
  const isNewUid = next.uid && next.uid !== old.uid;
  const errors = [
    ...forbiddenIf(old.deletionTimestamp && added[0], 'metadata.finalizers', finalizerMessage),
    ...invalidIf(isNewUid, 'metadata.uid', next.uid, immutableFieldMessage),
    ...(['deletionTimestamp', 'deletionGracePeriodSeconds'] as const)
      .filter((name) => !old.deletionTimestamp && next[name] !== undefined)
      .map((name) => invalidValue(`metadata.${name}`, next[name], immutableFieldMessage)),
  ];
  if (errors.length > 0) throw invalid(call.resource, old.name, errors);
  warnAboutUnqualifiedFinalizers(call, added);
}

/** Upstream: apiextensions-apiserver pkg/registry/customresource/validator.go. */
export function warnAboutUnqualifiedFinalizers(
  { resource, warn }: ApiCall,
  names: readonly string[] = [],
): void {
  if (!resource.definition) return;
  warn(
    findUnqualifiedFinalizers(names).map(
      (name) =>
        `metadata.finalizers: ${JSON.stringify(name)}: prefer a domain-qualified finalizer name to avoid accidental conflicts with other finalizer writers`,
    ),
  );
}
