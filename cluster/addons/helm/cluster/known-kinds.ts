import { groupOf, type ReleaseObject } from 'course/kit';
import type { ClusterApi } from './cluster-api.ts';

/** A kind's REST endpoint, as reported by API discovery. */
interface KindEndpoint {
  /** For example, `/apis/apps/v1`. */
  readonly basePath: string;
  readonly resource: string;
  readonly namespaced: boolean;
}

interface APIGroupDiscoveryList {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly scope: string;
        readonly responseKind: { readonly kind: string };
      }[];
    }[];
  }[];
}

const accept =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json';

/** The kinds that the cluster serves, according to API discovery. */
export class KnownKinds {
  readonly #kinds: ReadonlyMap<string, KindEndpoint>;
  /** All API versions and kinds, such as `apps/v1` and `apps/v1/Deployment`. */
  readonly names: ReadonlySet<string>;

  private constructor(kinds: ReadonlyMap<string, KindEndpoint>) {
    this.#kinds = kinds;
    const versionOf = (name: string) => name.slice(0, name.lastIndexOf('/'));
    this.names = new Set([...kinds.keys()].flatMap((name) => [name, versionOf(name)]));
  }

  static async discover(api: ClusterApi): Promise<KnownKinds> {
    const fetchGroups = (url: string) =>
      api.request<APIGroupDiscoveryList>({ method: 'GET', url, accept });
    const lists = await Promise.all([fetchGroups('/api'), fetchGroups('/apis')]);
    const kinds = lists.flatMap((list) => list?.items ?? []).flatMap(listKinds);
    return new KnownKinds(new Map(kinds));
  }

  has(object: ReleaseObject): boolean {
    return this.#find(object) !== undefined;
  }

  isNamespaced(object: ReleaseObject): boolean {
    return this.#find(object)?.namespaced ?? true;
  }

  /** Returns the URL of an object, or the URL of its collection if `target` is `all`. */
  urlOf(object: ReleaseObject, target: 'one' | 'all' = 'one'): string {
    const { basePath, resource, namespaced } = this.#find(object)!;
    const { namespace, name } = object.metadata;
    const namespacePath = namespaced ? `/namespaces/${namespace}` : '';
    return `${basePath}${namespacePath}/${resource}${target === 'one' ? `/${name}` : ''}`;
  }

  #find({ apiVersion, kind }: ReleaseObject): KindEndpoint | undefined {
    return this.#kinds.get(`${apiVersion}/${kind}`);
  }
}

function listKinds({
  metadata,
  versions,
}: APIGroupDiscoveryList['items'][number]): [string, KindEndpoint][] {
  return versions.flatMap(({ version, resources = [] }) =>
    resources.map(({ resource, scope, responseKind }): [string, KindEndpoint] => {
      const apiVersion = metadata.name ? `${metadata.name}/${version}` : version;
      const basePath = groupOf({ apiVersion }) ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
      return [
        `${apiVersion}/${responseKind.kind}`,
        { basePath, resource, namespaced: scope === 'Namespaced' },
      ];
    }),
  );
}
