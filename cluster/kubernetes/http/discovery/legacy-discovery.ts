// The legacy (non-aggregated) discovery documents.
import type { APIGroupList, APIResource, APIResourceList } from 'course/kit';
import type { GroupVersion } from '../../apiserver/catalog/catalog.ts';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';

/** Serves `/api`: the versions of the core group. */
export function listVersions(): object {
  return { kind: 'APIVersions', versions: ['v1'], serverAddressByClientCIDRs: [] };
}

/** Serves `/apis`: all other groups and their versions. */
export function listGroups(versions: readonly GroupVersion[]): APIGroupList {
  const names = [...new Set(versions.map(({ group }) => group))];
  const groups = names.map((name) => {
    const groupVersions = versions.filter(({ group }) => group === name).map(toVersionEntry);
    return { name, versions: groupVersions, preferredVersion: groupVersions[0]! };
  });
  return { kind: 'APIGroupList', apiVersion: 'v1', groups };
}

function toVersionEntry({ group, version }: GroupVersion) {
  return { groupVersion: group ? `${group}/${version}` : version, version };
}

/**
 * Serves paths such as `/apis/apps/v1`: the resources of a group version, including subresources
 * such as `pods/log`.
 */
export function listResources(version: GroupVersion): APIResourceList {
  const resources = version.resources.flatMap(describeResource);
  const { groupVersion } = toVersionEntry(version);
  return { kind: 'APIResourceList', apiVersion: 'v1', groupVersion, resources };
}

function describeResource(type: ServedResource): APIResource[] {
  const { resource, singular, namespaced, kind, shortNames, categories } = type;
  const main = {
    name: resource,
    singularName: singular,
    namespaced,
    kind,
    verbs: [...type.verbs],
    ...(shortNames.length > 0 && { shortNames: [...shortNames] }),
    ...(categories.length > 0 && { categories: [...categories] }),
  };
  const subresources = type.subresources.map(({ name, verbs, type: typeOverride }) => ({
    name: `${resource}/${name}`,
    singularName: '',
    namespaced,
    kind,
    verbs: [...verbs],
    ...typeOverride,
  }));
  return [main, ...subresources];
}
