import { type APIResource, ApiError, type RequestInfo } from 'course/kit';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';
import type { ApiBackend } from '../api-backend.ts';
import { listResources } from './plain.ts';

type Table = Pick<ApiBackend, 'requests' | 'catalog'>;

/** Finds the resource that a request is about. Throws ApiError 404, with the right path for a short name or another group. */
export function findResource(info: RequestInfo, { requests, catalog }: Table): ServedResource {
  const { resource, namespace, name, subresource } = info;
  return catalog.get(info, () => {
    const path = requests.findPath(listAll(catalog), resource, namespace, name);
    return path && subresource ? `${path}/${subresource}` : path;
  });
}

const noResize =
  ': resizing a running Pod requires Kubernetes 1.33 or later, and this cluster follows 1.32. Change the resources in the Deployment, or recreate the Pod';

/** Finds what serves a request in the table that discovery shows. Throws ApiError 404 or 405. */
export function findServedRow(info: RequestInfo, { requests, catalog }: Table): APIResource {
  const row = requests.findRow(listAll(catalog), info);
  const isOffered = row?.verbs.includes(info.verb);
  if (!row || !isAtItsPlace(info, row)) {
    const isResize = info.resource === 'pods' && info.subresource === 'resize';
    const message = `the server could not find the requested resource${isResize ? noResize : ''}`;
    throw new ApiError({ code: 404, reason: 'NotFound', message, details: {} });
  }
  // Whoever is behind a proxy decides what a method means.
  if (row.kind.endsWith('ProxyOptions')) return row;
  if (isOffered && takesVerb(info, row)) return row;
  const message = 'the server does not allow this method on the requested resource';
  throw new ApiError({ code: 405, reason: 'MethodNotAllowed', message, details: {} });
}

/** A namespace is in itself, as far as its URL tells. */
function isAtItsPlace({ resource, namespace, name, verb }: RequestInfo, row: APIResource): boolean {
  if (!row.namespaced) return !namespace || resource === 'namespaces';
  // A selector can give a list a name.
  return Boolean(namespace) || !name || verb === 'list' || verb === 'watch';
}

/** All namespaces at once can only be read. A collection takes new objects, and an object takes changes. */
function takesVerb({ verb, namespace, name, subresource }: RequestInfo, row: APIResource): boolean {
  if (verb === 'list' || verb === 'watch' || subresource) return true;
  if (row.namespaced && !namespace) return false;
  return Boolean(name) !== (verb === 'create' || verb === 'deletecollection');
}

function listAll(catalog: Table['catalog']) {
  return catalog.groupVersions().map(listResources);
}
