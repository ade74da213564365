import {
  type APIResource,
  type APIResourceList,
  noResource,
  type RequestInfo,
  readUrl,
  selectedName,
} from 'course/kit';

export type PathNames = Pick<RequestInfo, 'namespace' | 'resource' | 'name' | 'subresource'>;

export function readNames(names: readonly string[]): PathNames {
  const left = [...names];
  let namespace = '';
  if (left[0] === 'namespaces' && left.length >= 2) {
    namespace = left[1]!;
    const next = left[2];
    if (next !== undefined && next !== 'status' && next !== 'finalize') {
      left.shift();
      left.shift();
    }
  }
  return {
    namespace,
    resource: left[0] ?? '',
    name: left[1] ?? '',
    subresource: left[2] ?? '',
  };
}

const one: Record<string, string> = {
  GET: 'get',
  HEAD: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};
const many: Record<string, string> = { get: 'list', delete: 'deletecollection' };

export function findVerb(method: string, name: string, watch: string | null): string {
  let verb = one[method] ?? '';
  if (name === '') verb = many[verb] ?? verb;
  if (verb === 'list' && watch !== null && watch !== 'false' && watch !== '0') verb = 'watch';
  return verb;
}

export function parseRequestInfo(method: string, url: string): RequestInfo {
  const { path, parts, query } = readUrl(url);
  const match = /^(?:(api)|(apis)\/([^/]+))\/([^/]+)\/(.+)$/.exec(parts.join('/'));
  if (!match) return { ...noResource, path, verb: method.toLowerCase() };
  const [, api, apis, apiGroup = '', apiVersion = '', rest = ''] = match;
  const names = rest.split('/');
  const old = names[0] === 'watch';
  if (old) names.shift();
  const info: RequestInfo = {
    isResourceRequest: true,
    path,
    verb: 'watch',
    apiPrefix: api ?? apis ?? '',
    apiGroup,
    apiVersion,
    ...readNames(names),
  };
  if (!old) info.verb = findVerb(method, info.name, query.get('watch'));
  if (info.verb === 'list' || info.verb === 'watch')
    info.name = info.name || selectedName(query.get('fieldSelector'));
  return info;
}

export function findRow(
  lists: readonly APIResourceList[],
  info: RequestInfo,
): APIResource | undefined {
  const version = [info.apiGroup, info.apiVersion].filter((text) => text !== '').join('/');
  const wanted = [info.resource, info.subresource].filter((text) => text !== '').join('/');
  for (const list of lists)
    for (const row of list.resources)
      if (list.groupVersion === version && row.name === wanted) return row;
  return undefined;
}

export function findPath(
  lists: readonly APIResourceList[],
  word: string,
  namespace: string,
  name: string,
): string | undefined {
  const tests: ((row: APIResource) => boolean)[] = [
    (row) =>
      [row.name, row.singularName, row.kind].some(
        (text) => text.toLowerCase() === word.toLowerCase(),
      ),
    (row) => (row.shortNames ?? []).includes(word),
  ];
  for (const fits of tests)
    for (const { groupVersion, resources } of lists)
      for (const row of resources) {
        if (row.name.includes('/') || !fits(row)) continue;
        const parts = [groupVersion.includes('/') ? 'apis' : 'api', groupVersion];
        if (row.namespaced && namespace) parts.push('namespaces', namespace);
        parts.push(row.name);
        if (name) parts.push(name);
        return `/${parts.join('/')}`;
      }
  return undefined;
}
