import type { ApiResource } from 'course/kit';
import { isConditionTrue } from '../../objects/conditions.ts';
import { isBuiltInType, storedResource } from '../catalog/built-in.ts';
import {
  type ServedResource,
  type Subresource,
  scaleSubresource,
  statusSubresource,
} from '../catalog/served-resource.ts';
import { compareVersions } from './compare-versions.ts';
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
        deprecationWarning: findDeprecationWarning(spec, version),
        subresources: findSubresources(version),
      }),
    );
}

/** Upstream: apiextensions-apiserver pkg/apiserver/customresource_handler.go. */
function findDeprecationWarning(
  { group, names, versions }: Crd['spec'],
  version: CrdVersion,
): string | undefined {
  if (!version.deprecated) return undefined;
  const [successor] = versions
    .filter(
      ({ served, deprecated, name }) =>
        served && !deprecated && compareVersions(name, version.name) < 0,
    )
    .map(({ name }) => name)
    .sort(compareVersions);
  const advice = successor ? `; use ${group}/${successor} ${names.kind}` : '';
  return (
    version.deprecationWarning ?? `${group}/${version.name} ${names.kind} is deprecated${advice}`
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
