import { ApiError, type ApiResource, apiResources, type ResourceName } from 'course/kit';

/**
 * What components call a resource that people have defined: `widgets.example.com`, as kubectl does. Its type claims that it is a
 * built-in one, because a Client knows no others.
 */
export function nameDefined({ resource, group }: ApiResource): ResourceName {
  return `${resource}.${group}` as ResourceName;
}

/** What a Client calls a resource, built-in or defined. */
export function nameForClient(type: ApiResource): ResourceName {
  const name = type.resource as ResourceName;
  return apiResources[name]?.group === type.group ? name : nameDefined(type);
}

/** The type that a component means; `defined` gives those that there are besides the built-in ones. Throws ApiError 404. */
export function findNamedType(
  name: ResourceName,
  defined: () => readonly ApiResource[],
): ApiResource {
  const type = apiResources[name] ?? defined().find((each) => nameDefined(each) === name);
  if (type) return type;
  const message = `the server could not find the requested resource: there is no ${name}`;
  throw new ApiError({ code: 404, reason: 'NotFound', message });
}

/** The same without a look at what there is: enough to judge who may use it. */
export function readTypeName(name: ResourceName): Omit<ApiResource, 'apiVersion' | 'kind'> {
  const [resource = '', ...group] = name.split('.');
  const type = { resource, group: group.join('.'), version: '*', namespaced: true };
  return apiResources[name] ?? type;
}
