import type { ApiResource } from 'course/kit';
import { isBuiltInType, storedResource } from '../catalog/built-in.ts';
import {
  type ServedResource,
  type Subresource,
  scaleSubresource,
  statusSubresource,
} from '../catalog/served-resource.ts';
import type { DefinedVersion, Definition, StoredDefinition } from './definition.ts';
import { isTrue } from './lifecycle/conditions.ts';

/** The resource that a definition makes, once for each of its versions; nothing as long as its names are taken. */
export function serveDefinition(definition: StoredDefinition): ServedResource[] {
  const { spec, status } = definition;
  if (!isTrue(definition, 'Established') || isBuiltInType(findStoredType(definition))) return [];
  const { singular = '', shortNames = [], categories = [] } = status?.acceptedNames ?? {};
  return spec.versions
    .filter(({ served }) => served)
    .map((version) =>
      storedResource(typeOf(spec, version), {
        singular,
        shortNames,
        categories,
        definition: version,
        subresources: findSubresources(version),
      }),
    );
}

function findSubresources({ subresources = {} }: DefinedVersion): Subresource[] {
  return [
    ...(subresources.scale ? [scaleSubresource] : []),
    ...(subresources.status ? [statusSubresource] : []),
  ];
}

/** The type of the objects as they are stored. */
export function findStoredType({ spec }: Definition): ApiResource {
  return typeOf(spec, spec.versions.find(({ storage }) => storage) ?? spec.versions[0]!);
}

function typeOf(
  { group, names, scope }: Definition['spec'],
  { name }: DefinedVersion,
): ApiResource {
  const { plural: resource, kind } = names;
  const namespaced = scope === 'Namespaced';
  return { resource, group, version: name, apiVersion: `${group}/${name}`, kind, namespaced };
}
