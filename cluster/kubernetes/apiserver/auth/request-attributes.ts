import type {
  NonResourceAttributes,
  RequestAttributes,
  ResourceAttributes,
  User,
} from 'course/kit';
import type { ClientRequest, WriteVerb } from '#kubernetes-logic';
import { parseResourceName } from '../catalog/resource-names.ts';

/**
 * Client verbs that have a different name over HTTP: `bind` creates a binding, and `updateStatus`
 * updates a subresource.
 */
const wireVerbs: Partial<Record<WriteVerb, string>> = { bind: 'create', updateStatus: 'update' };

/**
 * Converts a component's in-process call to the attributes of the equivalent HTTP request, which is
 * what authorizers evaluate.
 */
export function getRequestAttributes(user: User, request: ClientRequest): RequestAttributes {
  // The URL of a create has no object name, and that of a list can span all namespaces.
  const name = request.verb === 'create' ? '' : (request.name ?? '');
  const fallbackNamespace = request.verb === 'list' || request.verb === 'watch' ? '' : 'default';
  const verb = wireVerbs[request.verb as WriteVerb] ?? request.verb;
  const subresource = request.verb === 'bind' ? 'binding' : (request.subresource ?? '');
  const { resource, group, version, namespaced } = parseResourceName(request.resource);
  const namespace = namespaced ? (request.namespace ?? fallbackNamespace) : '';
  const prefix = group === '' ? 'api' : 'apis';
  const namespaceSegments = namespaced && namespace ? ['namespaces', namespace] : [];
  const path = [prefix, group, version, ...namespaceSegments, resource, name, subresource].filter(
    Boolean,
  );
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

/** Returns the attributes for checking access without a request, as in a SubjectAccessReview. */
export function toRequestAttributes(
  user: User,
  access: ResourceAttributes & NonResourceAttributes,
): RequestAttributes {
  const { verb = '', path = '', group = '', version = '*' } = access;
  const { namespace = '', resource = '', subresource = '', name = '' } = access;
  return {
    user,
    isResourceRequest: resource !== '',
    path,
    verb,
    apiPrefix: group ? 'apis' : 'api',
    apiGroup: group,
    apiVersion: version,
    namespace,
    resource,
    subresource,
    name,
  };
}
