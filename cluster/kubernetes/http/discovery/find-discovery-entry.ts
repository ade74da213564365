import { type APIResource, ApiError, type RequestInfo } from 'course/kit';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';
import type { ApiBackend } from '../api-backend.ts';
import { listResources } from './legacy-discovery.ts';

type DiscoverySources = Pick<ApiBackend, 'requests' | 'catalog'>;

/**
 * Finds the resource that a request addresses. Throws ApiError 404, which suggests the correct path
 * if the request used a short name or the wrong group.
 */
export function findResource(
  info: RequestInfo,
  { requests, catalog }: DiscoverySources,
): ServedResource {
  const { resource, namespace, name, subresource } = info;
  return catalog.get(info, () => {
    const path = requests.findPath(listAllResources(catalog), resource, namespace, name);
    return path && subresource ? `${path}/${subresource}` : path;
  });
}

/** Finds the discovery entry that serves a request. Throws ApiError 404 or 405. */
export function findDiscoveryEntry(
  info: RequestInfo,
  { requests, catalog }: DiscoverySources,
): APIResource {
  const entry = requests.findRow(listAllResources(catalog), info);
  const isVerbListed = entry?.verbs.includes(info.verb);
  if (!entry || !matchesScope(info, entry)) {
    const message = 'the server could not find the requested resource';
    throw new ApiError({ code: 404, reason: 'NotFound', message, details: {} });
  }
  // For proxy subresources, the target decides which methods are valid.
  if (entry.kind.endsWith('ProxyOptions')) return entry;
  if (isVerbListed && isVerbAllowed(info, entry)) return entry;
  const message = 'the server does not allow this method on the requested resource';
  throw new ApiError({ code: 405, reason: 'MethodNotAllowed', message, details: {} });
}

/**
 * Checks that the URL matches the resource's scope. A Namespace's URL parses as if the Namespace
 * were inside itself.
 */
function matchesScope(
  { resource, namespace, name, verb }: RequestInfo,
  entry: APIResource,
): boolean {
  if (!entry.namespaced) return !namespace || resource === 'namespaces';
  // A field selector can set the name on a list or watch.
  return Boolean(namespace) || !name || verb === 'list' || verb === 'watch';
}

/**
 * Checks that the verb fits the URL. Cross-namespace URLs are read-only, `create` and
 * `deletecollection` need a collection, and other verbs need a name.
 */
function isVerbAllowed(
  { verb, namespace, name, subresource }: RequestInfo,
  entry: APIResource,
): boolean {
  if (verb === 'list' || verb === 'watch' || subresource) return true;
  if (entry.namespaced && !namespace) return false;
  return Boolean(name) !== (verb === 'create' || verb === 'deletecollection');
}

function listAllResources(catalog: DiscoverySources['catalog']) {
  return catalog.groupVersions().map(listResources);
}
