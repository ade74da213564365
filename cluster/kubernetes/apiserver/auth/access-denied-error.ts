import { type ApiError, forbidden, type RequestAttributes } from 'course/kit';

/**
 * Returns the 403 error for a denied request, naming the user and the action.
 * Upstream: apiserver pkg/endpoints/handlers/responsewriters/errors.go, Forbidden.
 */
export function accessDeniedError(attributes: RequestAttributes, reason: string): ApiError {
  const { apiGroup: group, resource, name } = attributes;
  const message = forbiddenMessage(attributes);
  return forbidden({ group, resource }, name, reason ? `${message}: ${reason}` : message);
}

function forbiddenMessage(attributes: RequestAttributes): string {
  const { user, verb, path, apiGroup, namespace, subresource } = attributes;
  const prefix = `User ${JSON.stringify(user.name)} cannot ${verb}`;
  if (!attributes.isResourceRequest) return `${prefix} path ${JSON.stringify(path)}`;
  const resource = attributes.resource + (subresource && `/${subresource}`);
  const scope = namespace ? `in the namespace "${namespace}"` : 'at the cluster scope';
  return `${prefix} resource "${resource}" in API group "${apiGroup}" ${scope}`;
}
