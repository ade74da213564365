import { ApiError, type ApiResource, type RequestInfo } from 'course/kit';
import type { StoredCrd } from '../crd/crd.ts';
import { builtInResources } from './built-in.ts';
import type { ServedResource } from './served-resource.ts';

/** The resources that users have added with CRDs. */
export interface CustomResources {
  /** Returns every served version of every custom resource. */
  served(): readonly ServedResource[];
  /** Returns each custom resource once, in its storage version. */
  stored(): readonly ApiResource[];
  definitions(): readonly StoredCrd[];
  /** Returns the CRD for a resource, in any version. */
  find(type: ApiResource): StoredCrd | undefined;
}

const noCustomResources: CustomResources = {
  served: () => [],
  stored: () => [],
  definitions: () => [],
  find: () => undefined,
};

export interface GroupVersion {
  readonly group: string;
  readonly version: string;
  readonly resources: readonly ServedResource[];
}

/** The catalog of all API resources, both built-in and custom. */
export class Catalog {
  readonly #getCustomResources: () => CustomResources;

  constructor(getCustomResources: () => CustomResources = () => noCustomResources) {
    this.#getCustomResources = getCustomResources;
  }

  get customResources(): CustomResources {
    return this.#getCustomResources();
  }

  /** Returns the catalog entry for a resource, or undefined if it's no longer served. */
  find({ apiVersion, resource }: ApiResource): ServedResource | undefined {
    return this.#all.find((each) => each.resource === resource && each.apiVersion === apiVersion);
  }

  /** Returns every version that serves the same objects as this one, including itself. */
  findEquivalents(type: ApiResource | ServedResource): ServedResource[] {
    const storedAs = (each: ApiResource) =>
      (each as ServedResource).otherVersion?.storageResource ?? each;
    const { group, resource } = storedAs(type);
    return this.#all.filter((each) => each.resource === resource && storedAs(each).group === group);
  }

  /** Returns the stored resource for a kind, or undefined if there is none. */
  findKind(apiVersion: string, kind: string): ServedResource | undefined {
    return this.#all.find(
      (each) => each.isStored && each.kind === kind && each.apiVersion === apiVersion,
    );
  }

  /**
   * Returns the resource that a request URL refers to. Throws ApiError 404 with a suggested path or
   * a list of available resources.
   */
  get(
    { apiGroup, apiVersion, resource }: RequestInfo,
    suggestPath: () => string | undefined = () => undefined,
  ): ServedResource {
    const inGroupVersion = this.#all.filter(
      ({ group, version }) => group === apiGroup && version === apiVersion,
    );
    const match = inGroupVersion.find((each) => each.resource === resource);
    if (match) return match;
    const groupVersion = apiGroup ? `${apiGroup}/${apiVersion}` : apiVersion;
    const candidates =
      inGroupVersion.length > 0
        ? inGroupVersion
        : this.#all.filter(({ group }) => group === apiGroup);
    throw unknownResourceError(`${groupVersion} ${resource}`, candidates, suggestPath());
  }

  /** Returns every version of every API group, starting with the core group. */
  groupVersions(): GroupVersion[] {
    const byApiVersion = new Map<string, ServedResource[]>();
    for (const resource of this.#all) {
      const existing = byApiVersion.get(resource.apiVersion);
      if (existing) existing.push(resource);
      else byApiVersion.set(resource.apiVersion, [resource]);
    }
    return [...byApiVersion.values()].map((resources) => {
      const { group, version } = resources[0]!;
      return { group, version, resources };
    });
  }

  get #all(): readonly ServedResource[] {
    return [...builtInResources, ...this.customResources.served()];
  }
}

/** Returns a 404 error that's more helpful than upstream's, since kubectl prints the message. */
function unknownResourceError(
  resourceLabel: string,
  available: readonly ServedResource[],
  path: string | undefined,
): ApiError {
  const names = available.map(({ apiVersion, resource }) => `${apiVersion} ${resource}`).join(', ');
  const list = names
    ? `Available resources: ${names}`
    : 'Run `kubectl api-resources` to list the available resources';
  const help = path === undefined ? list : `Did you mean ${path}?`;
  const message = `the server could not find the requested resource: there is no ${resourceLabel}. ${help}`;
  return new ApiError({ code: 404, reason: 'NotFound', message, details: {} });
}
