import type { ApiResource } from 'course/kit';

/**
 * Returns the API path of a collection, or of one object if `name` is set. Ignores `namespace` for
 * cluster-scoped resources.
 */
export function resourceUrl(
  { group, apiVersion, resource, namespaced }: ApiResource,
  namespace: string,
  name?: string,
): string {
  const scope = namespaced ? `/namespaces/${namespace}` : '';
  const suffix = name === undefined ? '' : `/${name}`;
  return `/${group ? 'apis' : 'api'}/${apiVersion}${scope}/${resource}${suffix}`;
}
