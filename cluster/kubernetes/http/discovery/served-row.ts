import { type APIResource, ApiError, methodNotSupported, type RequestInfo } from 'course/kit';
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

/** Finds what serves a request in the table that discovery shows. Throws ApiError 404 or 405. */
export function findServedRow(info: RequestInfo, { requests, catalog }: Table): APIResource {
  const row = requests.findRow(listAll(catalog), info);
  // Whoever is behind a proxy decides what a method means.
  if (row?.verbs.includes(info.verb) || row?.kind.endsWith('ProxyOptions')) return row!;
  const { apiGroup: group, resource, verb } = info;
  if (row) throw methodNotSupported({ group, resource }, verb);
  const message = 'the server could not find the requested resource';
  throw new ApiError({ code: 404, reason: 'NotFound', message, details: {} });
}

function listAll(catalog: Table['catalog']) {
  return catalog.groupVersions().map(listResources);
}
