import type { RunningCluster } from '../../../cluster/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { closestId } from '../../../text/index.ts';

/** A resource type from the apiserver's discovery API. */
export interface DiscoveredResource {
  readonly resource: string;
  /** The group version's URL path, such as `/api/v1` or `/apis/apps/v1`. */
  readonly root: string;
  readonly namespaced: boolean;
  /**
   * The prefix for object names when several kinds are listed, such as `pod` or `deployment.apps`.
   */
  readonly prefix: string;
}

interface ApiGroupDiscoveryList {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly resources: readonly ApiResourceDiscovery[];
    }[];
  }[];
}

interface ApiResourceDiscovery {
  readonly resource: string;
  readonly responseKind: { readonly kind: string };
  readonly scope: 'Namespaced' | 'Cluster';
  readonly singularResource: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
}

const acceptAggregatedDiscovery =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json';

/**
 * Resolves a kubectl-style resource argument such as `pods`, `pod`, `po`, `widgets.example.com`,
 * `all` or `pods,svc`. Throws UsageError for an unknown resource.
 */
export async function findResources(
  cluster: RunningCluster,
  argument: string,
): Promise<DiscoveredResource[]> {
  const lists = await Promise.all(
    ['/api', '/apis'].map((path) =>
      cluster.get<ApiGroupDiscoveryList>(path, acceptAggregatedDiscovery),
    ),
  );
  const resources = lists.flatMap(({ items }) => items).flatMap(listResources);
  return argument.split(',').flatMap((typeName) => {
    const matches = resources.filter((each) => listAliases(each).includes(typeName.toLowerCase()));
    if (matches.length > 0) return matches.slice(0, 1);
    const category = resources.filter(({ discovery }) => discovery.categories?.includes(typeName));
    if (category.length > 0) return category;
    const closest = closestId(typeName, [...new Set(resources.map(({ resource }) => resource))]);
    throw new UsageError(
      `The cluster has no resource type ${JSON.stringify(typeName)}.`,
      `Did you mean ${closest}? If you have kubectl, \`kubectl api-resources\` lists them all.`,
    );
  });
}

interface ResourceEntry extends DiscoveredResource {
  readonly group: string;
  readonly version: string;
  readonly discovery: ApiResourceDiscovery;
}

function listResources({
  metadata,
  versions,
}: ApiGroupDiscoveryList['items'][number]): ResourceEntry[] {
  return versions.flatMap(({ version, resources }) =>
    resources.map((discovery) => ({
      resource: discovery.resource,
      root: metadata.name ? `/apis/${metadata.name}/${version}` : `/api/${version}`,
      namespaced: discovery.scope === 'Namespaced',
      prefix: [discovery.singularResource, metadata.name].filter(Boolean).join('.'),
      group: metadata.name ?? '',
      version,
      discovery,
    })),
  );
}

/**
 * Lists the names that refer to a resource. Several groups can share a resource name, so each may
 * be qualified by its group, or by version and group.
 */
function listAliases({ discovery, group, version }: ResourceEntry): string[] {
  const { resource, singularResource, responseKind, shortNames = [] } = discovery;
  const names = [resource, singularResource, responseKind.kind.toLowerCase(), ...shortNames];
  return names.flatMap((name) => [name, `${name}.${group}`, `${name}.${version}.${group}`]);
}
