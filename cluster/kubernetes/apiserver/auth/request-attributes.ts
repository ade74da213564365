import type { RequestAttributes, User } from 'course/kit';
import type { ClientRequest, WriteVerb } from '#small-cluster';
import { readTypeName } from '../catalog/resource-names.ts';

/** Writes that are called otherwise on the wire: a binding is created, a status is an updated subresource. */
const wireVerbs: Partial<Record<WriteVerb, string>> = { bind: 'create', updateStatus: 'update' };

/** What a component's call would be over the network: that is what authorizers judge. */
export function attributesOf(user: User, request: ClientRequest): RequestAttributes {
  // The URL of a create names no object, and that of a list can mean all namespaces.
  const name = request.verb === 'create' ? '' : (request.name ?? '');
  const nowhere = request.verb === 'list' || request.verb === 'watch' ? '' : 'default';
  const verb = wireVerbs[request.verb as WriteVerb] ?? request.verb;
  const subresource = request.verb === 'bind' ? 'binding' : (request.subresource ?? '');
  const { resource, group, version, namespaced } = readTypeName(request.resource);
  const namespace = namespaced ? (request.namespace ?? nowhere) : '';
  const prefix = group === '' ? 'api' : 'apis';
  const at = namespaced && namespace ? ['namespaces', namespace] : [];
  const path = [prefix, group, version, ...at, resource, name, subresource].filter(Boolean);
  return {
    user,
    verb,
    resource,
    subresource,
    namespace,
    name,
    isResourceRequest: true,
    apiPrefix: prefix,
    apiGroup: group,
    apiVersion: version,
    path: `/${path.join('/')}`,
  };
}
