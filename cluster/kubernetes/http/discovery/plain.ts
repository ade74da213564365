import type { APIGroupList, APIResource, APIResourceList } from 'course/kit';
import type { GroupVersion } from '../../apiserver/catalog/catalog.ts';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';

/** `/api`: the versions of the core group. */
export function listVersions(): object {
  return { kind: 'APIVersions', versions: ['v1'], serverAddressByClientCIDRs: [] };
}

/** `/apis`: all other groups, each with its versions. */
export function listGroups(versions: readonly GroupVersion[]): APIGroupList {
  const names = [...new Set(versions.map(({ group }) => group))];
  const groups = names.map((name) => {
    const own = versions.filter(({ group }) => group === name).map(nameVersion);
    return { name, versions: own, preferredVersion: own[0]! };
  });
  return { kind: 'APIGroupList', apiVersion: 'v1', groups };
}

function nameVersion({ group, version }: GroupVersion) {
  return { groupVersion: group ? `${group}/${version}` : version, version };
}

/** `/apis/apps/v1`: the resources of a version, and their subresources as `pods/log`. */
export function listResources(version: GroupVersion): APIResourceList {
  const resources = version.resources.flatMap(describeResource);
  const { groupVersion } = nameVersion(version);
  return { kind: 'APIResourceList', apiVersion: 'v1', groupVersion, resources };
}

function describeResource(type: ServedResource): APIResource[] {
  const { resource, singular, namespaced, kind, shortNames, categories } = type;
  const own = {
    name: resource,
    singularName: singular,
    namespaced,
    kind,
    verbs: [...type.verbs],
    ...(shortNames.length > 0 && { shortNames: [...shortNames] }),
    ...(categories.length > 0 && { categories: [...categories] }),
  };
  const below = type.subresources.map(({ name, verbs, type: other }) => ({
    name: `${resource}/${name}`,
    singularName: '',
    namespaced,
    kind,
    verbs: [...verbs],
    ...other,
  }));
  return [own, ...below];
}
