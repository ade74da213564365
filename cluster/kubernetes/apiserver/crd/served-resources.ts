import type { ApiResource } from 'course/kit';
import { isConditionTrue } from '../../objects/conditions.ts';
import { isBuiltInType, storedResource } from '../catalog/built-in.ts';
import {
  type ServedResource,
  type Subresource,
  scaleSubresource,
  statusSubresource,
} from '../catalog/served-resource.ts';
import type { Crd, CrdVersion, StoredCrd } from './crd.ts';

/**
 * Returns a resource for each served version of a CRD. Returns none while the CRD's names conflict
 * with another resource's.
 */
export function listServedResources(definition: StoredCrd): ServedResource[] {
  const { spec, status } = definition;
  if (!isConditionTrue(definition, 'Established') || isBuiltInType(getStorageResource(definition)))
    return [];
  const { singular = '', shortNames = [], categories = [] } = status?.acceptedNames ?? {};
  return spec.versions
    .filter(({ served }) => served)
    .map((version) =>
      storedResource(toApiResource(spec, version), {
        singular,
        shortNames,
        categories,
        definition: version,
        subresources: findSubresources(version),
      }),
    );
}

function findSubresources({ subresources = {} }: CrdVersion): Subresource[] {
  return [
    ...(subresources.scale ? [scaleSubresource] : []),
    ...(subresources.status ? [statusSubresource] : []),
  ];
}

/** Returns a CRD's resource in its storage version. */
export function getStorageResource({ spec }: Crd): ApiResource {
  return toApiResource(spec, spec.versions.find(({ storage }) => storage) ?? spec.versions[0]!);
}

function toApiResource({ group, names, scope }: Crd['spec'], { name }: CrdVersion): ApiResource {
  const { plural: resource, kind } = names;
  const namespaced = scope === 'Namespaced';
  return { resource, group, version: name, apiVersion: `${group}/${name}`, kind, namespaced };
}
