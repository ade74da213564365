import type { ApiResource } from 'course/kit';
import type { GroupVersion } from '../../apiserver/catalog/catalog.ts';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';

/**
 * Builds the aggregated discovery document, which lists all groups with their versions and
 * resources.
 * Upstream: kubernetes api/apidiscovery/v2/types.go.
 */
export function buildAggregatedDiscovery(
  versions: readonly GroupVersion[],
  discoveryVersion: string,
): object {
  const names = [...new Set(versions.map(({ group }) => group))];
  const items = names.map((name) => ({
    metadata: name ? { name } : {},
    versions: versions.filter(({ group }) => group === name).map(describeVersion),
  }));
  const apiVersion = `apidiscovery.k8s.io/${discoveryVersion}`;
  return { kind: 'APIGroupDiscoveryList', apiVersion, metadata: {}, items };
}

function describeVersion({ version, resources }: GroupVersion): object {
  return { version, resources: resources.map(describeResource), freshness: 'Current' };
}

function describeResource(type: ServedResource): object {
  const { resource, singular, namespaced, verbs, shortNames, categories, subresources } = type;
  return {
    resource,
    responseKind: toGroupVersionKind(type),
    scope: namespaced ? 'Namespaced' : 'Cluster',
    singularResource: singular,
    verbs,
    shortNames,
    categories,
    subresources: subresources.map((each) => ({
      subresource: each.name,
      responseKind: toGroupVersionKind(each.type ?? type),
      verbs: each.verbs,
    })),
  };
}

function toGroupVersionKind({
  group,
  version,
  kind,
}: Pick<ApiResource, 'group' | 'version' | 'kind'>) {
  return { group, version, kind };
}
