import type { Stored } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import {
  ann,
  authority,
} from '../../../grader/answer-keys/apiserver/authentication/certificates.ts';
import { loadReferences } from '../../client/load-references.ts';
import { testAccess } from '../../client/test-access.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { ApiFrontend, type HandledRequest } from './api-frontend.ts';
import type { WebRequest } from './web-request.ts';

const parts = await loadReferences();
const podsPath = '/api/v1/namespaces/default/pods';

describe('the apiserver over HTTP', () => {
  let testCluster: TestCluster;
  let frontend: ApiFrontend;
  let handledRequests: HandledRequest[];

  beforeEach(() => {
    testCluster = new TestCluster(parts, { ...testAccess, authorities: [authority] });
    handledRequests = [];
    frontend = new ApiFrontend(testCluster.cluster.apiserver, {
      onRequest: (handled) => handledRequests.push(handled),
    });
  });

  function request(
    method: string,
    url: string,
    options: Partial<WebRequest> & { as?: string } = {},
  ) {
    const { as = 'you', headers = {}, ...rest } = options;
    const allHeaders = { ...(as && { authorization: [`Bearer ${as}`] }), ...headers };
    return frontend.handle({ method, url, body: '', ...rest, headers: allHeaders });
  }

  function requestJson(method: string, url: string, options: Parameters<typeof request>[2] = {}) {
    const response = request(method, url, options);
    return { status: response.status, ...JSON.parse(response.body) };
  }

  const json = { 'content-type': ['application/json'] };
  const send = (method: string, url: string, object: object, as = 'you') =>
    requestJson(method, url, { as, headers: json, body: JSON.stringify(object) });

  function runPod(name: string, ...containers: string[]) {
    const spec = { containers: containers.map((each) => ({ name: each, image: 'busybox' })) };
    send('POST', podsPath, { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });
  }

  it('reads delete options from the query if there is no body', () => {
    runPod('slow', 'a');
    testCluster.advance(5);
    expect(requestJson('DELETE', `${podsPath}/slow`).metadata.deletionGracePeriodSeconds).toBe(30);
    expect(request('DELETE', `${podsPath}/slow?gracePeriodSeconds=0`).status).toBe(200);
    expect(request('GET', `${podsPath}/slow`).status).toBe(404);
  });

  it("ignores label changes in a Deployment's status update", () => {
    const newMetadata = { labels: { a: 'new' }, annotations: { b: 'new' } };
    const body = JSON.stringify({ metadata: newMetadata, status: { readyReplicas: 0 } });
    const patch = { headers: { 'content-type': ['application/merge-patch+json'] }, body };
    const template = {
      metadata: { labels: { a: 'old' } },
      spec: { containers: [{ name: 'a', image: 'busybox' }] },
    };
    const web = { metadata: { name: 'web', labels: { a: 'old' } } };
    const spec = { selector: { matchLabels: { a: 'old' } }, template };
    const patchStatusMetadata = (resource: string) => {
      const url = `/apis/apps/v1/namespaces/default/${resource}`;
      send('POST', url, { ...web, spec });
      const { labels, annotations } = requestJson('PATCH', `${url}/web/status`, patch).metadata;
      return { labels, annotations };
    };
    expect(patchStatusMetadata('deployments')).toEqual({ ...newMetadata, labels: { a: 'old' } });
    expect(patchStatusMetadata('replicasets')).toEqual(newMetadata);
  });

  it("defaults a Service's targetPort of 0 to its port", () => {
    const spec = { ports: [{ port: 80, targetPort: 0 }] };
    const created = send('POST', '/api/v1/namespaces/default/services', {
      metadata: { name: 'web' },
      spec,
    });
    expect(created.spec.ports).toEqual([{ port: 80, protocol: 'TCP', targetPort: 80 }]);
  });

  it("recreates the built-in Services and their Endpoints after they're deleted", () => {
    const urls = ['default/services/kubernetes', 'kube-system/services/kube-dns'].map(
      (each) => `/api/v1/namespaces/${each}`,
    );
    const getStatuses = () =>
      urls
        .flatMap((each) => [each, each.replace('services', 'endpoints')])
        .map((url) => request('GET', url).status);
    expect(getStatuses()).toEqual([200, 200, 200, 200]);
    for (const url of urls) expect(request('DELETE', url).status).toBe(200);
    testCluster.advance(11);
    expect(getStatuses()).toEqual([200, 200, 200, 200]);
  });

  it("warns that control plane components don't run as Pods in kube-system", () => {
    const systemPodsPath = '/api/v1/namespaces/kube-system/pods';
    expect(request('GET', systemPodsPath).headers.warning).toContain('npx course cluster status');
    expect(request('GET', podsPath).headers.warning).toBeUndefined();
  });

  it('serves Events in both API groups, with the same table but different field names', () => {
    const url = '/apis/events.k8s.io/v1/namespaces/default/events';
    const regarding = { kind: 'Pod', namespace: 'default', name: 'web' };
    const reporter = { reportingController: 'test', reportingInstance: 'one', action: 'Try' };
    const details = { type: 'Normal', reason: 'Test', note: 'It works.' };
    const eventTime = '2025-01-01T00:00:00.000000Z';
    const event = { metadata: { name: 'a' }, regarding, eventTime, ...reporter, ...details };
    expect(send('POST', url, event)).toMatchObject({ status: 201, regarding });
    const accept = ['application/json;as=Table;v=v1;g=meta.k8s.io'];
    for (const [eventsUrl, field] of [
      [url, 'regarding.name'],
      ['/api/v1/namespaces/default/events', 'involvedObject.name'],
    ]) {
      const { rows } = requestJson('GET', `${eventsUrl}?fieldSelector=${field}=web`, {
        headers: { accept },
      });
      expect(rows[0].cells).toEqual(expect.arrayContaining(['pod/web', 'It works.']));
    }
    expect(request('GET', `${url}?fieldSelector=involvedObject.name=web`).status).toBe(400);
  });

  it('pretty-prints for curl, with kind and apiVersion first', () => {
    const url = '/api/v1/namespaces/default';
    const lines = '{\n  "kind": "Namespace",\n  "apiVersion": "v1",\n  "metadata": {\n';
    const curl = { headers: { 'user-agent': ['curl/8.5.0'] } };
    expect(request('GET', url, curl).body).toMatch(lines);
    expect(request('GET', `${url}?pretty=false`, curl).body).not.toMatch('\n ');
    expect(request('GET', url).body).not.toMatch('\n ');
  });

  it("serves an empty OpenAPI v2 protobuf document as kubectl's fallback", () => {
    const accept = ['application/com.github.proto-openapi.spec.v2@v1.0+protobuf'];
    const { headers, body } = request('GET', '/openapi/v2?timeout=32s', { headers: { accept } });
    // Go rejects a media type that contains @, and kubectl's error then doesn't mention the
    // requested kind.
    expect(headers['content-type']).toMatch(/^[\w/.+-]+$/);
    expect(body).toBe('\n\u{3}2.0');
    expect(requestJson('GET', '/openapi/v2')).toMatchObject({ swagger: '2.0' });
  });

  it('warns only about fields that the cluster ignores', () => {
    const warningOf = (path: string, kind: string, spec?: object, group = '') => {
      const apiVersion = `${group && `${group}/`}v1`;
      const object = { kind, apiVersion, metadata: { name: 'a' }, spec };
      const url = `/api${group && 's'}/${apiVersion}/namespaces/default/${path}`;
      return request('POST', url, { headers: json, body: JSON.stringify(object) }).headers.warning;
    };
    expect(warningOf('networkpolicies', 'NetworkPolicy', {}, 'networking.k8s.io')).toBeUndefined();
    const securityContext = { privileged: true, capabilities: { add: [], drop: ['ALL'] } };
    const containers = [{ name: 'a', image: 'web', securityContext }];
    const warning = warningOf('pods', 'Pod', { hostPID: true, hostIPC: false, containers });
    expect(String(warning)).toContain(
      'this cluster ignores spec.hostPID, spec.containers.securityContext.privileged"',
    );
    expect(warningOf('configmaps', 'ConfigMap')).toBeUndefined();
  });

  describe('authentication and authorization', () => {
    it("rejects an invalid token, even if it's a component's name", () => {
      for (const as of ['nonsense', 'scheduler', 'node-1'])
        expect(requestJson('GET', podsPath, { as })).toMatchObject({
          code: 401,
          message: 'Unauthorized',
        });
    });

    it('lets view read logs, edit exec and scale, and admin create roles', () => {
      runPod('web', 'a');
      const can = (role: string, verb: string, path: string) => {
        const [group = '', resource = '', subresource = ''] = path.split('/');
        const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role };
        const subjects = [{ kind: 'User', name: role, apiGroup: roleRef.apiGroup }];
        testCluster.you.create('rolebindings', {
          metadata: { generateName: 'to-' },
          roleRef,
          subjects,
        });
        testCluster.advance(1);
        const resourceAttributes = { namespace: 'default', verb, group, resource, subresource };
        const review = { spec: { user: role, resourceAttributes } };
        const url = '/apis/authorization.k8s.io/v1/subjectaccessreviews';
        return send('POST', url, review).status.allowed;
      };
      expect([can('view', 'get', '/pods/log'), can('view', 'get', '/pods/exec')]).toEqual([
        true,
        false,
      ]);
      expect([can('view', 'list', 'metrics.k8s.io/pods'), can('view', 'get', '/secrets')]).toEqual([
        true,
        false,
      ]);
      expect([
        can('edit', 'get', '/pods/exec'),
        can('edit', 'patch', 'apps/deployments/scale'),
      ]).toEqual([true, true]);
      const roles = 'rbac.authorization.k8s.io/roles';
      expect([can('edit', 'create', roles), can('admin', 'create', roles)]).toEqual([false, true]);
    });

    it('allows anonymous requests only for public paths', () => {
      expect(request('GET', '/healthz', { as: '' }).body).toBe('ok');
      expect(requestJson('GET', podsPath, { as: '' }).message).toBe(
        'pods is forbidden: User "system:anonymous" cannot list resource "pods" in API group "" in the namespace "default"',
      );
      expect(requestJson('GET', '/apis', { as: '' }).message).toBe(
        'forbidden: User "system:anonymous" cannot get path "/apis"',
      );
    });

    it('takes the user and groups from a client certificate', () => {
      testCluster.clock.advance(60 * 24 * 3600 * 1000);
      const reviews = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
      const { status } = requestJson('POST', reviews, { as: '', clientCertificate: ann });
      expect(status.userInfo).toMatchObject({
        username: 'ann',
        groups: ['dev', 'ops', 'system:authenticated'],
      });
    });

    it('accepts a ServiceAccount token until the account is deleted', () => {
      const account = '/api/v1/namespaces/default/serviceaccounts/default';
      const { status } = send('POST', `${account}/token`, { spec: {} });
      const review = () =>
        send('POST', '/apis/authentication.k8s.io/v1/tokenreviews', {
          spec: { token: status.token },
        });
      expect(review().status.user.username).toBe('system:serviceaccount:default:default');
      expect(requestJson('GET', podsPath, { as: status.token }).message).toContain(
        'User "system:serviceaccount:default:default" cannot list',
      );
      request('DELETE', account);
      expect(review().status).toEqual({ user: {}, error: 'invalid bearer token' });
      expect(requestJson('GET', podsPath, { as: status.token }).code).toBe(401);
    });

    it('allows impersonation only with permission', () => {
      const asGuest = { 'impersonate-user': ['guest'] };
      expect(requestJson('GET', podsPath, { headers: asGuest }).message).toContain(
        'User "guest" cannot list',
      );
      const asYou = { 'impersonate-user': ['you'] };
      expect(requestJson('GET', podsPath, { as: 'guest', headers: asYou }).message).toContain(
        'users "you" is forbidden',
      );
    });
  });

  describe('error responses', () => {
    it('lists the available resources for an unknown one', () => {
      const { code, message } = requestJson('GET', '/apis/policy/v1/podsecuritypolicies');
      expect(code).toBe(404);
      expect(message).toBe(
        'the server could not find the requested resource: there is no policy/v1 podsecuritypolicies. Available resources: policy/v1 poddisruptionbudgets',
      );
    });

    it.each([
      ['GET', podsPath, { accept: ['application/yaml'] }, 406, 'only the following media types'],
      ['GET', `${podsPath}?limit=many`, {}, 400, 'limit'],
      ['GET', `${podsPath}?labelSelector=a%3D%3Db%3D`, {}, 400, 'unable to parse requirement'],
      ['POST', `${podsPath}?dryRun=Some`, {}, 422, 'dryRun: Unsupported value: ["Some"]'],
      ['PATCH', `${podsPath}/one`, { 'content-type': ['text/plain'] }, 415, 'merge-patch+json'],
      ['DELETE', '/api/v1/namespaces', {}, 405, 'does not allow this method'],
      ['GET', `${podsPath}/one/nonsense`, {}, 404, 'could not find'],
    ])('responds to %s %s with headers %o with %i', (method, url, headers, code, text) => {
      const response = requestJson(method, url, { headers });
      expect(response).toMatchObject({ kind: 'Status', code });
      expect(response.message).toContain(text);
    });

    it('suggests the right path for a short name or a wrong group', () => {
      expect(requestJson('GET', '/api/v1/namespaces/shop/po/web/log').message).toContain(
        'there is no v1 po. Did you mean /api/v1/namespaces/shop/pods/web/log?',
      );
      expect(requestJson('GET', '/apis/extensions/v1beta1/deployments').message).toContain(
        'there is no extensions/v1beta1 deployments. Did you mean /apis/apps/v1/deployments?',
      );
    });

    it("responds with 500 and reports the error when an exercise's code throws", () => {
      const { clock, access, requests, catalog, auth, merges, newUid } =
        testCluster.cluster.apiserver;
      const admit = () => {
        throw new TypeError('a mistake');
      };
      const base = { clock, access, requests, catalog, auth, merges, newUid };
      const broken = {
        ...base,
        admit,
        checkSelection: () => {},
        applyDefaults: () => ({}),
        admission: testCluster.cluster.apiserver.admission,
        takeWarnings: () => [],
      };
      frontend = new ApiFrontend(broken, { onRequest: (handled) => handledRequests.push(handled) });
      expect(requestJson('GET', podsPath)).toMatchObject({ code: 500, reason: 'InternalError' });
      expect(handledRequests[0]).toMatchObject({
        status: 500,
        internalError: new TypeError('a mistake'),
      });
    });
  });

  describe("when the exercise's request parser is wrong", () => {
    const reference = parts['apiserver/request-info'];
    const { parseRequestInfo } = reference;
    const parseWithVerb = (verb: string) => (method: string, url: string) => ({
      ...parseRequestInfo(method, url),
      verb,
    });

    it.each<[string, string, Partial<typeof reference>, string]>([
      [
        'GET',
        podsPath,
        { parseRequestInfo: parseWithVerb('watch') },
        'the verb "watch", which can\'t be',
      ],
      [
        'DELETE',
        `${podsPath}/one`,
        { parseRequestInfo: parseWithVerb('get') },
        'the verb "get", which',
      ],
      [
        'GET',
        `${podsPath}?limit=1`,
        { parseRequestInfo: parseWithVerb('get') },
        'the verb "get", which',
      ],
      ['GET', podsPath, { parseRequestInfo: () => undefined as never }, 'undefined'],
      ['GET', podsPath, { findRow: () => ({}) as never }, 'undefined'],
    ])('responds to %s %s with 500 instead of hanging', (method, url, overrides, text) => {
      const requests = { ...reference, ...overrides };
      const faultyCluster = new TestCluster(
        { ...parts, 'apiserver/request-info': requests },
        testAccess,
      );
      frontend = new ApiFrontend(faultyCluster.cluster.apiserver, {
        onRequest: (each) => handledRequests.push(each),
      });
      const response = request(method, url);
      expect([response.status, response.stream]).toEqual([500, undefined]);
      expect(response.body).toContain(JSON.stringify(text).slice(1, -1));
      expect(handledRequests[0]).toMatchObject({ status: 500, internalError: expect.any(Error) });
    });
  });

  describe('lists and watches', () => {
    it('paginates a list', () => {
      for (const name of ['one', 'three', 'two']) runPod(name, 'main');
      const first = requestJson('GET', `${podsPath}?limit=2`);
      const rest = requestJson(
        'GET',
        `${podsPath}?continue=${encodeURIComponent(first.metadata.continue)}`,
      );
      const names = (list: { items: Stored[] }) => list.items.map(({ metadata }) => metadata.name);
      expect([first, rest].map(names)).toEqual([['one', 'three'], ['two']]);
    });

    it('streams one watch event per line until the timeout', () => {
      const { metadata } = requestJson('GET', podsPath);
      const query = `watch=true&timeoutSeconds=5&resourceVersion=${metadata.resourceVersion}`;
      const { stream, status } = request(
        'GET',
        `${podsPath}?${query}&fieldSelector=metadata.name%3Done`,
      );
      expect([status, stream?.read(), stream?.ended()]).toEqual([200, '', false]);
      runPod('other', 'main');
      runPod('one', 'main');
      const events = stream!
        .read()
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line));
      expect(events.map(({ type, object }) => [type, object.metadata.name])).toEqual([
        ['ADDED', 'one'],
      ]);
      testCluster.clock.advance(5000);
      expect(stream?.ended()).toBe(true);
    });

    it('sends a 410 error event for a watch from a compacted revision', () => {
      runPod('one', 'main');
      testCluster.cluster.etcd.compact(
        Number(requestJson('GET', podsPath).metadata.resourceVersion),
      );
      const { stream } = request('GET', `${podsPath}?watch=true&resourceVersion=1`);
      expect(JSON.parse(stream!.read())).toMatchObject({ type: 'ERROR', object: { code: 410 } });
      expect(stream?.ended()).toBe(true);
    });

    it('returns only metadata for PartialObjectMetadata', () => {
      runPod('one', 'main');
      const accept = ['application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1'];
      const { status: _, ...object } = requestJson('GET', `${podsPath}/one`, {
        headers: { accept },
      });
      expect(Object.keys(object)).toEqual(['kind', 'apiVersion', 'metadata']);
    });
  });

  describe('container connections', () => {
    beforeEach(() => {
      runPod('one', 'main', 'side');
      testCluster.advance(5);
    });

    it("connects to a container's log", () => {
      const { connect } = request(
        'GET',
        `${podsPath}/one/log?container=side&follow=true&tailLines=3`,
      );
      expect(connect).toMatchObject({
        to: 'log',
        follow: true,
        tailLines: 3,
        previous: false,
        at: { node: 'node-1', namespace: 'default', pod: 'one', container: 'side' },
      });
    });

    it.each([
      [{ running: {} }, true],
      [{ waiting: { reason: 'CrashLoopBackOff' } }, false],
    ])('finds the run that crashed last for a container that is %j', (state, previous) => {
      const pod = requestJson('GET', `${podsPath}/one`);
      const lastState = { terminated: { exitCode: 1 } };
      pod.status.containerStatuses = [{ name: 'main', state, lastState }];
      send('PUT', `${podsPath}/one/status`, pod);
      const { connect } = request('GET', `${podsPath}/one/log?container=main&previous=true`);
      expect(connect).toMatchObject({ to: 'log', previous });
    });

    it('connects to a container for exec', () => {
      const { connect } = request(
        'GET',
        `${podsPath}/one/exec?container=main&command=ls&command=-l&stdout=1`,
      );
      expect(connect).toMatchObject({
        to: 'exec',
        command: ['ls', '-l'],
        stdout: true,
        tty: false,
      });
    });

    it('rejects a missing or unknown container name', () => {
      expect(requestJson('GET', `${podsPath}/one/log`).message).toBe(
        'a container name must be specified for pod one, choose one of: [main side]',
      );
      expect(requestJson('GET', `${podsPath}/one/log?container=x`).message).toBe(
        'container x is not valid for pod one',
      );
    });

    it('denies exec to a user without permission', () => {
      expect(
        requestJson('POST', `${podsPath}/one/exec?command=ls`, { as: 'guest' }).message,
      ).toContain('cannot create resource "pods/exec"');
    });
  });

  it('rejects an eviction that would violate a disruption budget', () => {
    testCluster.deploy('web', 2);
    testCluster.advance(15);
    const spec = { minAvailable: 1, selector: { matchLabels: { app: 'web' } } };
    const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
    send('POST', budgets, {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'web' },
      spec,
    });
    const evict = ({ metadata: { name } }: (typeof testCluster.pods)[number]) =>
      send('POST', `${podsPath}/${name}/eviction`, {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name },
      });
    const [first, second] = testCluster.pods.map(evict);
    expect([first.code, second.code]).toEqual([201, 429]);
    expect(second.details.causes[0].message).toBe(
      'The disruption budget web needs 1 healthy pods and has 1 currently',
    );
  });

  it('stores nothing in a dry run and leaves the resourceVersion unchanged', () => {
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } };
    const configMapsPath = '/api/v1/namespaces/default/configmaps';
    const { metadata } = send('POST', `${configMapsPath}?dryRun=All`, object);
    expect([metadata.name, metadata.resourceVersion]).toEqual(['a', undefined]);
    expect(requestJson('GET', `${configMapsPath}/a`).code).toBe(404);
    const { resourceVersion } = send('POST', configMapsPath, object).metadata;
    send('POST', configMapsPath, { ...object, metadata: { name: 'b' } });
    const changed = send('PUT', `${configMapsPath}/a?dryRun=All`, { ...object, data: { x: '1' } });
    expect(changed).toMatchObject({ data: { x: '1' }, metadata: { resourceVersion } });
  });
});
