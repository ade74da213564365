import { ApiError, type ApiResource, type RequestInfo } from 'course/kit';
import type { StoredDefinition } from '../crd/definition.ts';
import { builtInResources } from './built-in.ts';
import type { ServedResource } from './served-resource.ts';

/** What people have defined. */
export interface Defined {
  /** Each version of each resource that clients can use. */
  served(): readonly ServedResource[];
  /** Each resource once, in the version in which its objects are stored. */
  stored(): readonly ApiResource[];
  definitions(): readonly StoredDefinition[];
  /** The definition of a resource, whatever the version. */
  find(type: ApiResource): StoredDefinition | undefined;
}

const nothing: Defined = {
  served: () => [],
  stored: () => [],
  definitions: () => [],
  find: () => undefined,
};

/** The resources of one version of an API group. */
export interface GroupVersion {
  readonly group: string;
  readonly version: string;
  readonly resources: readonly ServedResource[];
}

/** Which resources there are: the built-in ones, and those that people have defined. */
export class Catalog {
  readonly #defined: () => Defined;

  constructor(defined: () => Defined = () => nothing) {
    this.#defined = defined;
  }

  get defined(): Defined {
    return this.#defined();
  }

  /** What is known of a resource; undefined when it is gone. */
  find({ apiVersion, resource }: ApiResource): ServedResource | undefined {
    return this.#all.find((each) => each.resource === resource && each.apiVersion === apiVersion);
  }

  /** All versions in which the same objects are served, this one included. */
  findEquivalents(type: ApiResource | ServedResource): ServedResource[] {
    const storedAs = (each: ApiResource) => (each as ServedResource).otherVersion?.of ?? each;
    const { group, resource } = storedAs(type);
    return this.#all.filter((each) => each.resource === resource && storedAs(each).group === group);
  }

  /** The stored resource whose objects are of this kind; undefined if there is none. */
  findKind(apiVersion: string, kind: string): ServedResource | undefined {
    return this.#all.find(
      (each) => each.isStored && each.kind === kind && each.apiVersion === apiVersion,
    );
  }

  /**
   * The resource that a URL means. Throws ApiError 404 with the path that could be meant, or with the resources that there are.
   */
  get(
    { apiGroup, apiVersion, resource }: RequestInfo,
    suggestPath: () => string | undefined = () => undefined,
  ): ServedResource {
    const same = this.#all.filter(
      ({ group, version }) => group === apiGroup && version === apiVersion,
    );
    const found = same.find((each) => each.resource === resource);
    if (found) return found;
    const groupVersion = apiGroup ? `${apiGroup}/${apiVersion}` : apiVersion;
    const known = same.length > 0 ? same : this.#all.filter(({ group }) => group === apiGroup);
    throw refuseUnknown(`${groupVersion} ${resource}`, known, suggestPath());
  }

  /** Each version of each group; the core group comes first. */
  groupVersions(): GroupVersion[] {
    const found = new Map<string, ServedResource[]>();
    for (const each of this.#all) {
      const known = found.get(each.apiVersion);
      if (known) known.push(each);
      else found.set(each.apiVersion, [each]);
    }
    return [...found.values()].map((resources) => {
      const { group, version } = resources[0]!;
      return { group, version, resources };
    });
  }

  get #all(): readonly ServedResource[] {
    return [...builtInResources, ...this.defined.served()];
  }
}

/** kubectl prints the message, so it can say more than the real one. */
function refuseUnknown(
  what: string,
  known: readonly ServedResource[],
  path: string | undefined,
): ApiError {
  const names = known.map(({ apiVersion, resource }) => `${apiVersion} ${resource}`).join(', ');
  const list = names
    ? `Available resources: ${names}`
    : 'Run `kubectl api-resources` to list the available resources';
  const help = path === undefined ? list : `Did you mean ${path}?`;
  const message = `the server could not find the requested resource: there is no ${what}. ${help}`;
  return new ApiError({ code: 404, reason: 'NotFound', message, details: {} });
}
