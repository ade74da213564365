import type { APIResourceList } from 'course/kit';

// Cases adapted from the Kubernetes test tables (v1.32). Omitted: the `proxy` verb in the path,
// which no apiserver has served since v1.10, and group-qualified names (`sc.storage.k8s.io`).

/** From staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo_test.go, TestGetAPIRequestInfo. */
export interface ResourceCase {
  readonly request: string;
  readonly verb: string;
  /** For example, `apps/v1`. */
  readonly groupVersion: string;
  readonly namespace: string;
  /** Includes any subresource, as in `pods/status`. */
  readonly resource: string;
  readonly name: string;
}

type Row = [request: string, verb: string, namespace: string, resource: string, name?: string];

// biome-ignore format: one case per line
const core: Row[] = [
  ['GET /api/v1/namespaces', 'list', '', 'namespaces'],
  ['GET /api/v1/namespaces/other', 'get', 'other', 'namespaces', 'other'],
  ['GET /api/v1/namespaces/other/pods', 'list', 'other', 'pods'],
  ['GET /api/v1/namespaces/other/pods/foo', 'get', 'other', 'pods', 'foo'],
  ['HEAD /api/v1/namespaces/other/pods/foo', 'get', 'other', 'pods', 'foo'],
  ['GET /api/v1/pods', 'list', '', 'pods'],
  ['HEAD /api/v1/pods', 'list', '', 'pods'],
  ['GET /api/v1/watch/pods', 'watch', '', 'pods'],
  ['GET /api/v1/pods?watch=true', 'watch', '', 'pods'],
  ['GET /api/v1/pods?watch=false', 'list', '', 'pods'],
  ['GET /api/v1/watch/namespaces/other/pods', 'watch', 'other', 'pods'],
  ['GET /api/v1/namespaces/other/pods?watch=1', 'watch', 'other', 'pods'],
  ['GET /api/v1/namespaces/other/pods?watch=0', 'list', 'other', 'pods'],
  ['GET /api/v1/namespaces/other/pods/foo/status', 'get', 'other', 'pods/status', 'foo'],
  ['GET /api/v1/namespaces/other/pods/foo/proxy/subpath', 'get', 'other', 'pods/proxy', 'foo'],
  ['PUT /api/v1/namespaces/other/finalize', 'update', 'other', 'namespaces/finalize', 'other'],
  ['PUT /api/v1/namespaces/other/status', 'update', 'other', 'namespaces/status', 'other'],
  ['PATCH /api/v1/namespaces/other/pods/foo', 'patch', 'other', 'pods', 'foo'],
  ['DELETE /api/v1/namespaces/other/pods/foo', 'delete', 'other', 'pods', 'foo'],
  ['POST /api/v1/namespaces/other/pods', 'create', 'other', 'pods'],
  ['DELETE /api/v1/nodes', 'deletecollection', '', 'nodes'],
  ['DELETE /api/v1/namespaces', 'deletecollection', '', 'namespaces'],
  ['DELETE /api/v1/namespaces/other/pods', 'deletecollection', 'other', 'pods'],
];

// biome-ignore format: one case per line
const extensions: Row[] = [
  ['DELETE /apis/extensions/v1/namespaces/other/pods', 'deletecollection', 'other', 'pods'],
  ['POST /apis/extensions/v1/namespaces/other/pods', 'create', 'other', 'pods'],
  ['POST /apis/extensions/v1beta3/namespaces/other/pods', 'create', 'other', 'pods'],
];

const toResourceCase = ([request, verb, namespace, resource, name = '']: Row): ResourceCase => {
  const [, groupVersion = ''] = /\/apis?\/(v1|extensions\/\w+)\//.exec(request) ?? [];
  return { request, verb, groupVersion, namespace, resource, name };
};

export const resourceCases: readonly ResourceCase[] = [...core, ...extensions].map(toResourceCase);

/**
 * Paths and whether they're resource requests, from errorCases and TestGetNonAPIRequestInfo in
 * requestinfo_test.go.
 */
export const pathCases: readonly (readonly [path: string, isResource: boolean])[] = [
  ['/', false],
  ['/api/version/', false],
  ['/apis/group/version/', false],
  ['/badprefix/version/resource', false],
  ['/apis/version/resource', false],
  ['/api/version/resource', true],
  ['/apis/group/version/resource/name/subresource', true],
  ['/api/version/resource/name/subresource', true],
  ['/apis/batch/v1/job', true],
  ['/apis/batch/v1/job/foo', true],
  ['/apis/batch/v1/job/foo/scale', true],
  ['/not-api/version/resource', false],
  ['/apis/extensions/v1beta1', false],
  ['/apis/extensions/v1beta1/', false],
  ['/api/version', false],
  ['/api', false],
  ['', false],
];

/** Field selectors, from TestFieldSelectorParsing in requestinfo_test.go. */
export const selectorCases: readonly (readonly [query: string, name: string, verb: string])[] = [
  ['', '', 'list'],
  ['?fieldSelector=metadata.name=name1', 'name1', 'list'],
  ['?watch=true&fieldSelector=metadata.name=name1', 'name1', 'watch'],
  ['?fieldSelector=foo=bar', '', 'list'],
  ['?fieldSelector=metadata.name=name1,foo', '', 'list'],
  ['?fieldSelector=metadata.name=name1,foo&watch=true', '', 'watch'],
  ['?fieldSelector=metadata.name=name1,foo&watch=false', '', 'list'],
];

/**
 * The path that a resource name or alias resolves to. From client-go/restmapper: TestReplaceAliases
 * and TestKindFor in shortcut_test.go, and TestRESTMapper in discovery_test.go.
 */
export interface WordCase {
  readonly word: string;
  readonly path: string | undefined;
  readonly lists: readonly APIResourceList[];
}

/**
 * Parses a list with one resource, such as `autoscaling/v1 horizontalpodautoscalers
 * HorizontalPodAutoscaler hpa`.
 */
function list(text: string): APIResourceList {
  const [groupVersion = '', name = '', kind = '', ...shortNames] = text.split(' ');
  const row = { name, singularName: kind.toLowerCase(), kind, namespaced: true, verbs: ['get'] };
  return { groupVersion, resources: [{ ...row, shortNames }] };
}

const poddlers = list('acme.com/v1 poddlers Poddler pods pod');
const peas = [
  ...['extensions/v1beta jobs Job', 'v1 pods Pod', 'v2 pods Pod'].map(list),
  ...['unpreferred/v1 broccoli Broccoli', 'unpreferred/v2beta1 peas Pea'].map(list),
  list('unpreferred/v2alpha1 peas Pea'),
];

export const wordCases: readonly WordCase[] = [
  { word: 'storageclasses', path: undefined, lists: [] },
  {
    word: 'hpa',
    path: '/apis/autoscaling/v1/superhorizontalpodautoscalers',
    lists: [
      list('autoscaling/v1 superhorizontalpodautoscalers Super hpa'),
      list('autoscaling/v1 horizontalpodautoscalers HorizontalPodAutoscaler hpa'),
    ],
  },
  {
    word: 'dpl',
    path: '/apis/foo/v1/deployments',
    lists: [
      list('foo/v1 deployments Deployment dpl'),
      list('extension/v1beta1 deployments Deployment deploy'),
    ],
  },
  { word: 'pods', path: '/api/v1/pods', lists: [list('v1 pods Pod'), poddlers] },
  { word: 'pod', path: '/api/v1/pods', lists: [list('v1 pods Pod'), poddlers] },
  {
    word: 'sc',
    path: '/apis/storage.k8s.io/v1/storageclasses',
    lists: [list('storage.k8s.io/v1 storageclasses StorageClass sc')],
  },
  { word: 'pods', path: '/api/v1/pods', lists: peas },
  { word: 'jobs', path: '/apis/extensions/v1beta/jobs', lists: peas },
  { word: 'peas', path: '/apis/unpreferred/v2beta1/peas', lists: peas },
];
