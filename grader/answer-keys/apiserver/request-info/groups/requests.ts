import { noResource, type RequestInfo } from 'course/kit';
import { expect, it } from 'vitest';
import { parseRequestInfo } from '#exercise/apiserver/request-info';
import { advise } from '#suite';

/** Parses a request such as `GET /api/v1/pods` and checks only the listed fields of the result. */
function expectRequestInfo(rule: string, request: string, parts: Partial<RequestInfo>): void {
  const [method = '', url = ''] = request.split(' ');
  expect(parseRequestInfo(method, url), rule).toMatchObject(parts);
}

/** Checks that the request is parsed as a non-resource request. */
function expectNonResourceRequest(request: string): void {
  const [method = '', url = ''] = request.split(' ');
  const [path = ''] = url.split('?');
  expect(parseRequestInfo(method, url), `Rule 7: ${path} isn't a resource path`).toEqual({
    ...noResource,
    path,
    verb: method.toLowerCase(),
  });
}

/**
 * Tests `parseRequestInfo`, which derives a request's verb, resource, namespace and name from its
 * method and URL (rules 7 to 9 in the exercise's brief.md). In the titles, a path's "names" are its
 * segments after the API version.
 */
export function testParseRequestInfo(): void {
  it('parses a request for a resource in the core group', () => {
    const path = '/api/v1/namespaces/shop/pods/web/log';
    expect(parseRequestInfo('GET', path), 'Rule 7').toEqual({
      isResourceRequest: true,
      path,
      verb: 'get',
      apiPrefix: 'api',
      apiGroup: '',
      apiVersion: 'v1',
      namespace: 'shop',
      resource: 'pods',
      name: 'web',
      subresource: 'log',
    });
  });

  it('parses a request for a resource in a named group', () => {
    const path = '/apis/apps/v1beta2/deployments';
    expect(parseRequestInfo('DELETE', path), 'Rule 7').toEqual({
      isResourceRequest: true,
      path,
      verb: 'deletecollection',
      apiPrefix: 'apis',
      apiGroup: 'apps',
      apiVersion: 'v1beta2',
      namespace: '',
      resource: 'deployments',
      name: '',
      subresource: '',
    });
  });

  it('excludes the query from the path', () => {
    const parts = { path: '/api/v1/pods', resource: 'pods' };
    expectRequestInfo('Rule 7', 'GET /api/v1/pods?limit=500', { ...parts, verb: 'list' });
    expectRequestInfo('Rule 6', 'GET /api/v1/pods?limit=5&watch=1', { ...parts, verb: 'watch' });
    expectRequestInfo('Rule 6', 'GET /api/v1/pods?watch=0', { ...parts, verb: 'list' });
    expectRequestInfo("Rule 6: query.get('watch') is '', not null", 'GET /api/v1/pods?watch=', {
      ...parts,
      verb: 'watch',
    });
  });

  it('uses the lowercase method as the verb for other paths', () => {
    for (const request of ['GET /healthz', 'HEAD /healthz', 'POST /', 'DELETE /metrics?a=b'])
      expectNonResourceRequest(request);
  });

  it('treats a path with no names as a non-resource request', () => {
    for (const path of ['/api', '/api/v1', '/apis', '/apis/apps', '/apis/apps/v1'])
      expectNonResourceRequest(`GET ${path}`);
  });

  it('finds resources only under /api and /apis', () => {
    for (const path of ['/openapi/v3/apis/apps', '/apiserver/v1/pods', '/v1/api/pods'])
      expectNonResourceRequest(`GET ${path}`);
  });

  it('uses the decoded, non-empty names from parts', () => {
    const roles = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
    expectRequestInfo('Rule 7', `GET ${roles}/system%3Anode`, { verb: 'get', name: 'system:node' });
    expectRequestInfo('Rule 7', `GET ${roles}/Admin`, { verb: 'get', name: 'Admin' });
    expectRequestInfo('Rule 7', `DELETE ${roles}/`, { verb: 'deletecollection', name: '' });
    expectNonResourceRequest('GET /api/v1/');
  });

  it('allows any group name and any version', () => {
    const parts = { apiGroup: 'api', apiVersion: 'v1', resource: 'pods' };
    expectRequestInfo('Rule 7', 'GET /apis/api/v1/pods', parts);
    const widgets = { apiGroup: 'acme.com', apiVersion: 'next', resource: 'widgets' };
    expectRequestInfo('Rule 7', 'GET /apis/acme.com/next/widgets', widgets);
  });

  it('recognizes watch as the first name in the path', () => {
    const pods = { verb: 'watch', resource: 'pods', subresource: '' };
    expectRequestInfo('Rule 8', 'GET /api/v1/watch/pods', { ...pods, namespace: '', name: '' });
    expectRequestInfo('Rule 8', 'HEAD /api/v1/watch/pods', pods);
    expectRequestInfo('Rule 8', 'DELETE /api/v1/watch/pods', pods);
    const singlePod = 'GET /api/v1/watch/namespaces/shop/pods/web';
    expectRequestInfo('Rule 8', singlePod, { ...pods, namespace: 'shop', name: 'web' });
    const node = { verb: 'watch', resource: 'nodes', name: 'n1' };
    expectRequestInfo('Rule 8', 'GET /api/v1/watch/nodes/n1', node);
    const jobs = { verb: 'watch', apiGroup: 'batch', resource: 'jobs', name: '' };
    expectRequestInfo('Rule 8', 'GET /apis/batch/v1/watch/jobs', jobs);
  });

  it('ignores the query and the method if the path has watch', () => {
    expectRequestInfo('Rule 8', 'GET /api/v1/watch/pods?watch=false', { verb: 'watch' });
    expectRequestInfo('Rule 8', 'OPTIONS /api/v1/watch/pods', { verb: 'watch' });
    const status = {
      verb: 'watch',
      namespace: 'shop',
      resource: 'namespaces',
      name: 'shop',
      subresource: 'status',
    };
    expectRequestInfo('Rule 8', 'POST /api/v1/watch/namespaces/shop/status', status);
  });

  it('recognizes watch only as a whole word, and only once', () => {
    expectRequestInfo('Rule 8', 'GET /api/v1/watches/a', {
      verb: 'get',
      resource: 'watches',
      name: 'a',
    });
    expectRequestInfo('Rule 8', 'GET /api/v1/watch/nodes/watch', {
      resource: 'nodes',
      name: 'watch',
    });
    expectRequestInfo('Rule 8', 'GET /api/v1/watch/pods', { path: '/api/v1/watch/pods' });
  });

  it('ignores watch in the query for a named object or a non-resource request', () => {
    expectRequestInfo('Rule 6', 'GET /api/v1/nodes/n1?watch=true', { verb: 'get', name: 'n1' });
    expectRequestInfo('Rule 6', 'GET /api/v1/namespaces/shop?watch=true', {
      verb: 'get',
      name: 'shop',
    });
    expectNonResourceRequest('GET /healthz?watch=true');
  });

  it('treats watch anywhere else as an ordinary name', () => {
    const namespaced = { verb: 'list', namespace: 'watch', resource: 'pods' };
    expectRequestInfo('Rule 8', 'GET /api/v1/namespaces/watch/pods', namespaced);
    expectRequestInfo('Rule 8', 'GET /api/v1/nodes/watch', { verb: 'get', name: 'watch' });
  });

  it('takes the name from a field selector without changing the verb', () => {
    const url = '/api/v1/namespaces/shop/pods?fieldSelector=metadata.name%3Dweb';
    const parts = { namespace: 'shop', resource: 'pods', name: 'web' };
    expectRequestInfo('Rule 9', `GET ${url}`, { ...parts, verb: 'list' });
    expectRequestInfo('Rule 9', `HEAD ${url}&watch=0`, { ...parts, verb: 'list' });
    expectRequestInfo('Rule 9', `GET ${url}&watch=true`, { ...parts, verb: 'watch' });
    const shop = 'GET /api/v1/namespaces?fieldSelector=metadata.name%3D%3Dshop';
    expectRequestInfo('Rule 9', shop, { verb: 'list', name: 'shop', namespace: '' });
  });

  it('ignores the field selector if the path has watch', () => {
    const url = '/api/v1/watch/pods?fieldSelector=metadata.name%3Dweb';
    // Solutions from earlier releases use the selector's name here, so that passes with advice.
    const name = parseRequestInfo('GET', url)?.name === 'web' ? 'web' : '';
    expectRequestInfo('Rules 9 and 8', `GET ${url}`, { verb: 'watch', resource: 'pods', name });
    if (name !== '')
      advise(
        `For GET ${url}, your code returns the name 'web'. The real server returns '', because it ignores the field selector when the path has watch (rule 9).`,
      );
  });

  it('takes no name from a field selector on another field', () => {
    const url = '/api/v1/pods?fieldSelector=spec.nodeName%3Dn1';
    expectRequestInfo('Rule 9', `GET ${url}`, { verb: 'list', name: '' });
    const percent = 'GET /api/v1/pods?fieldSelector=spec.share%3D100%25';
    expectRequestInfo('Rule 9', percent, { verb: 'list', name: '' });
  });

  it('ignores the field selector for other verbs', () => {
    const query = '?fieldSelector=metadata.name%3Dweb';
    const collection = { verb: 'deletecollection', name: '' };
    expectRequestInfo(
      'Rule 9: The verb is deletecollection, not list or watch',
      `DELETE /api/v1/pods${query}`,
      collection,
    );
    expectRequestInfo('Rule 9', `POST /api/v1/pods${query}`, { verb: 'create', name: '' });
    const singlePod = { verb: 'get', name: 'db' };
    expectRequestInfo('Rule 9', `GET /api/v1/namespaces/shop/pods/db${query}`, singlePod);
  });

  it('still finds the resource for a method that has no verb', () => {
    const parts = { isResourceRequest: true, verb: '', resource: 'pods', name: '' };
    expectRequestInfo(
      'Rules 4 and 9',
      'OPTIONS /api/v1/pods?fieldSelector=metadata.name%3Dweb',
      parts,
    );
  });
}
