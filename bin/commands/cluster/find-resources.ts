import type { RunningCluster } from '../../../cluster/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { closestId } from '../../../text/index.ts';

/** A resource as the apiserver's discovery tells it. */
export interface FoundResource {
  readonly resource: string;
  /** `/api/v1`, `/apis/apps/v1` */
  readonly root: string;
  readonly namespaced: boolean;
  /** Before the names where several kinds are shown: `pod`, `deployment.apps`. */
  readonly prefix: string;
}

interface Groups {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly { readonly version: string; readonly resources: readonly Told[] }[];
  }[];
}

interface Told {
  readonly resource: string;
  readonly responseKind: { readonly kind: string };
  readonly scope: 'Namespaced' | 'Cluster';
  readonly singularResource: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
}

const asGroups =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json';

/** Finds what people mean by `pods`, `pod`, `po`, `widgets.example.com`, `all` or `pods,svc`. Throws UsageError for what there is not. */
export async function findResources(
  cluster: RunningCluster,
  words: string,
): Promise<FoundResource[]> {
  const lists = await Promise.all(
    ['/api', '/apis'].map((path) => cluster.get<Groups>(path, asGroups)),
  );
  const all = lists.flatMap(({ items }) => items).flatMap(listResources);
  return words.split(',').flatMap((word) => {
    const meant = all.filter((each) => namesOf(each).includes(word.toLowerCase()));
    if (meant.length > 0) return meant.slice(0, 1);
    const category = all.filter(({ told }) => told.categories?.includes(word));
    if (category.length > 0) return category;
    const near = closestId(word, [...new Set(all.map(({ resource }) => resource))]);
    throw new UsageError(
      `The cluster has no resource type ${JSON.stringify(word)}.`,
      `Did you mean ${near}? If you have kubectl, \`kubectl api-resources\` lists them all.`,
    );
  });
}

interface Listed extends FoundResource {
  readonly group: string;
  readonly version: string;
  readonly told: Told;
}

function listResources({ metadata, versions }: Groups['items'][number]): Listed[] {
  return versions.flatMap(({ version, resources }) =>
    resources.map((told) => ({
      resource: told.resource,
      root: metadata.name ? `/apis/${metadata.name}/${version}` : `/api/${version}`,
      namespaced: told.scope === 'Namespaced',
      prefix: [told.singularResource, metadata.name].filter(Boolean).join('.'),
      group: metadata.name ?? '',
      version,
      told,
    })),
  );
}

/** Several groups can have a resource with the same name, so each name can be followed by the group, or by version and group. */
function namesOf({ told, group, version }: Listed): string[] {
  const { resource, singularResource, responseKind, shortNames = [] } = told;
  const names = [resource, singularResource, responseKind.kind.toLowerCase(), ...shortNames];
  return names.flatMap((name) => [name, `${name}.${group}`, `${name}.${version}.${group}`]);
}
