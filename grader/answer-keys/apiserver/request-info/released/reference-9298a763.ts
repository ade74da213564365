import {
  type APIResource,
  type APIResourceList,
  noResource,
  type RequestInfo,
  readUrl,
  selectedName,
} from 'course/kit';

/** What the part of a path behind the version names. */
export type PathNames = Pick<RequestInfo, 'namespace' | 'resource' | 'name' | 'subresource'>;

/** What `/namespaces/<name>/...` can be besides a resource in that namespace. */
const namespaceSubresources = ['status', 'finalize'];

/** Reads `[namespaces/<namespace>/]<resource>[/<name>[/<subresource>]]`. */
export function readNames(names: readonly string[]): PathNames {
  const isBelow = names[0] === 'namespaces';
  const namespace = isBelow ? (names[1] ?? '') : '';
  const isInside = isBelow && names.length > 2 && !namespaceSubresources.includes(names[2]!);
  const [resource = '', name = '', subresource = ''] = isInside ? names.slice(2) : names;
  return { namespace, resource, name, subresource };
}

const changes = new Map([
  ['POST', 'create'],
  ['PUT', 'update'],
  ['PATCH', 'patch'],
  ['DELETE', 'delete'],
]);

/** Without a name, a request is about many objects. */
export function findVerb(method: string, name: string, watch: string | null): string {
  if (method === 'GET' || method === 'HEAD') {
    if (name !== '') return 'get';
    return watch === null || ['false', '0'].includes(watch.toLowerCase()) ? 'list' : 'watch';
  }
  if (method === 'DELETE' && name === '') return 'deletecollection';
  return changes.get(method) ?? '';
}

/** Nothing here knows which resources exist. */
export function parseRequestInfo(method: string, url: string): RequestInfo {
  const { path, parts, query } = readUrl(url);
  const [apiPrefix = '', ...rest] = parts;
  const apiGroup = apiPrefix === 'apis' ? (rest.shift() ?? '') : '';
  const [apiVersion = '', ...names] = rest;
  if (!['api', 'apis'].includes(apiPrefix) || names.length === 0)
    return { ...noResource, path, verb: method.toLowerCase() };
  const place = { isResourceRequest: true, path, apiPrefix, apiGroup, apiVersion };
  if (names[0] === 'watch') return { ...place, ...readNames(names.slice(1)), verb: 'watch' };
  const found = readNames(names);
  const verb = findVerb(method, found.name, query.get('watch'));
  const isSearch = verb === 'list' || verb === 'watch';
  const name = isSearch ? selectedName(query.get('fieldSelector')) : found.name;
  return { ...place, ...found, verb, name };
}

/** The server's way through the table: from a request to the row that serves it. */
export function findRow(
  lists: readonly APIResourceList[],
  { apiGroup, apiVersion, resource, subresource }: RequestInfo,
): APIResource | undefined {
  const version = apiGroup === '' ? apiVersion : `${apiGroup}/${apiVersion}`;
  const row = subresource === '' ? resource : `${resource}/${subresource}`;
  const list = lists.find(({ groupVersion }) => groupVersion === version);
  return list?.resources.find(({ name }) => name === row);
}

/** The client's way through the same table: from a word to the path to ask. */
export function findPath(
  lists: readonly APIResourceList[],
  word: string,
  namespace: string,
  name: string,
): string | undefined {
  const rows = lists.flatMap(({ groupVersion, resources }) =>
    resources.filter((row) => !row.name.includes('/')).map((row) => ({ groupVersion, row })),
  );
  const inFull = word.toLowerCase();
  const found =
    rows.find(({ row }) => [row.name, row.singularName, row.kind.toLowerCase()].includes(inFull)) ??
    rows.find(({ row }) => row.shortNames?.includes(word));
  if (!found) return undefined;
  const { groupVersion, row } = found;
  const root = groupVersion.includes('/') ? '/apis' : '/api';
  const inside = row.namespaced && namespace !== '' ? ['namespaces', namespace] : [];
  return [root, groupVersion, ...inside, row.name, ...(name === '' ? [] : [name])].join('/');
}
