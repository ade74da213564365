import type { ApiResource } from 'course/kit';

/** Where a resource's objects are in the API: all of them, or the one of this name. Those without a namespace have the same place for everybody. */
export function resourceUrl(
  { group, apiVersion, resource, namespaced }: ApiResource,
  namespace: string,
  name?: string,
): string {
  const place = namespaced ? `/namespaces/${namespace}` : '';
  const end = name === undefined ? '' : `/${name}`;
  return `/${group ? 'apis' : 'api'}/${apiVersion}${place}/${resource}${end}`;
}
