import { ApiError, type ApiResource, apiResources, type ResourceName } from 'course/kit';

/**
 * Returns the name that components use for a custom resource, as in kubectl: `widgets.example.com`.
 * It's cast to ResourceName because a Client's types only cover built-in resources.
 */
export function customResourceName({ resource, group }: ApiResource): ResourceName {
  return `${resource}.${group}` as ResourceName;
}

/** Returns the name that a Client uses for a built-in or custom resource. */
export function clientResourceName(type: ApiResource): ResourceName {
  const name = type.resource as ResourceName;
  return apiResources[name]?.group === type.group ? name : customResourceName(type);
}

/**
 * Resolves a Client's resource name to a built-in or custom resource. Throws ApiError 404 if there
 * is none.
 */
export function resolveResourceName(
  name: ResourceName,
  listCustomResources: () => readonly ApiResource[],
): ApiResource {
  const type =
    apiResources[name] ?? listCustomResources().find((each) => customResourceName(each) === name);
  if (type) return type;
  const message = `the server could not find the requested resource: there is no ${name}`;
  throw new ApiError({ code: 404, reason: 'NotFound', message });
}

/**
 * Parses a Client's resource name without checking that the resource exists, which is enough for
 * authorization.
 */
export function parseResourceName(name: ResourceName): Omit<ApiResource, 'apiVersion' | 'kind'> {
  const [resource = '', ...group] = name.split('.');
  const type = { resource, group: group.join('.'), version: '*', namespaced: true };
  return apiResources[name] ?? type;
}
