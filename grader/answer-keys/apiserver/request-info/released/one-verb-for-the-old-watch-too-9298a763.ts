import {
  type APIResource,
  type APIResourceList,
  noResource,
  type RequestInfo,
  readUrl,
  selectedName,
} from 'course/kit';

/** What the names in a path mean. A text is '' if the path does not have it. */
export type PathNames = Pick<RequestInfo, 'namespace' | 'resource' | 'name' | 'subresource'>;

/**
 * Reads the part of a path that follows the version: `['pods', 'web']`.
 *
 * Settled by: apiserver v0.32, pkg/endpoints/request/requestinfo.go, NewRequestInfo.
 */
export function readNames(names: readonly string[]): PathNames {
  const [first, second = '', third] = names;
  const inNamespace =
    first === 'namespaces' && third !== undefined && third !== 'status' && third !== 'finalize';
  const [resource = '', name = '', subresource = ''] = inNamespace ? names.slice(2) : names;
  return { namespace: first === 'namespaces' ? second : '', resource, name, subresource };
}

/**
 * What does the client want to do? `name` is '' if the path names no single object. `watch` is the text behind `watch=` in
 * the URL, or null if the URL does not have it.
 */
export function findVerb(method: string, name: string, watch: string | null): string {
  switch (method) {
    case 'POST':
      return 'create';
    case 'PUT':
      return 'update';
    case 'PATCH':
      return 'patch';
    case 'DELETE':
      return name === '' ? 'deletecollection' : 'delete';
    case 'GET':
    case 'HEAD':
      if (name !== '') return 'get';
      return watch === null || watch === 'false' || watch === '0' ? 'list' : 'watch';
    default:
      return '';
  }
}

/** What is a request about? `url` has no host: `/api/v1/pods?watch=true`. */
export function parseRequestInfo(method: string, url: string): RequestInfo {
  const { path, parts, query } = readUrl(url);
  const [apiPrefix = ''] = parts;
  const versionAt = apiPrefix === 'api' ? 1 : 2;
  const names = parts.slice(versionAt + 1);
  if ((apiPrefix !== 'api' && apiPrefix !== 'apis') || names.length === 0) {
    return { ...noResource, path, verb: method.toLowerCase() };
  }
  const isOldWatch = names[0] === 'watch';
  const found = readNames(isOldWatch ? names.slice(1) : names);
  const verb = findVerb(method, found.name, query.get('watch'));
  const isSelection = verb === 'list' || verb === 'watch';
  return {
    isResourceRequest: true,
    verb: isOldWatch ? 'watch' : verb,
    path,
    apiPrefix,
    apiGroup: apiPrefix === 'api' ? '' : (parts[1] ?? ''),
    apiVersion: parts[versionAt] ?? '',
    ...found,
    name: isSelection ? selectedName(query.get('fieldSelector')) : found.name,
  };
}

/** The way of the apiserver: which row of the table is this request for? Undefined if there is none. */
export function findRow(
  lists: readonly APIResourceList[],
  info: RequestInfo,
): APIResource | undefined {
  const groupVersion =
    info.apiGroup === '' ? info.apiVersion : `${info.apiGroup}/${info.apiVersion}`;
  const name = info.subresource === '' ? info.resource : `${info.resource}/${info.subresource}`;
  return lists
    .find((list) => list.groupVersion === groupVersion)
    ?.resources.find((row) => row.name === name);
}

/**
 * The way of `kubectl`: which path means this word? Undefined if there is none. `namespace` and `name` can be ''.
 *
 * Settled by: client-go v0.32, restmapper/shortcut.go and restmapper/discovery.go.
 */
export function findPath(
  lists: readonly APIResourceList[],
  word: string,
  namespace: string,
  name: string,
): string | undefined {
  const rows = lists.flatMap(({ groupVersion, resources }) =>
    resources.filter((row) => !row.name.includes('/')).map((row) => ({ groupVersion, ...row })),
  );
  const lower = word.toLowerCase();
  const row =
    rows.find((row) =>
      [row.name, row.singularName, row.kind].some((text) => text.toLowerCase() === lower),
    ) ?? rows.find((row) => row.shortNames?.includes(word));
  if (row === undefined) return undefined;
  const parts = [row.groupVersion.includes('/') ? '/apis' : '/api', row.groupVersion];
  if (row.namespaced && namespace !== '') parts.push('namespaces', namespace);
  parts.push(row.name);
  if (name !== '') parts.push(name);
  return parts.join('/');
}
