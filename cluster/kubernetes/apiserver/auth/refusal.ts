import { type ApiError, forbidden, type RequestAttributes } from 'course/kit';

/** 403: says who may not do what. Upstream: apiserver pkg/endpoints/handlers/responsewriters/errors.go, Forbidden. */
export function refuseRequest(attributes: RequestAttributes, reason: string): ApiError {
  const { apiGroup: group, resource, name } = attributes;
  const what = describeWish(attributes);
  return forbidden({ group, resource }, name, reason ? `${what}: ${reason}` : what);
}

function describeWish(attributes: RequestAttributes): string {
  const { user, verb, path, apiGroup, namespace, subresource } = attributes;
  const who = `User ${JSON.stringify(user.name)} cannot ${verb}`;
  if (!attributes.isResourceRequest) return `${who} path ${JSON.stringify(path)}`;
  const resource = attributes.resource + (subresource && `/${subresource}`);
  const where = namespace ? `in the namespace "${namespace}"` : 'at the cluster scope';
  return `${who} resource "${resource}" in API group "${apiGroup}" ${where}`;
}
