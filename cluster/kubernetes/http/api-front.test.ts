import type { Stored } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import {
  ann,
  authority,
} from '../../../grader/answer-keys/apiserver/authentication/certificates.ts';
import { testAccess } from '../../client/fake-access.ts';
import { loadReferences } from '../../client/load-references.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { ApiFront, type Dealing } from './api-front.ts';
import type { WebRequest } from './web-request.ts';

const parts = await loadReferences();
const pods = '/api/v1/namespaces/default/pods';

describe('the apiserver over HTTP', () => {
  let test: TestCluster;
  let front: ApiFront;
  let dealings: Dealing[];

  beforeEach(() => {
    test = new TestCluster(parts, { ...testAccess, authorities: [authority] });
    dealings = [];
    front = new ApiFront(test.cluster.apiserver, {
      note: (dealing) => dealings.push(dealing),
    });
  });

  function ask(method: string, url: string, more: Partial<WebRequest> & { as?: string } = {}) {
    const { as = 'you', headers = {}, ...rest } = more;
    const shown = { ...(as && { authorization: [`Bearer ${as}`] }), ...headers };
    return front.answer({ method, url, body: '', ...rest, headers: shown });
  }

  function read(method: string, url: string, more: Parameters<typeof ask>[2] = {}) {
    const answer = ask(method, url, more);
    return { status: answer.status, ...JSON.parse(answer.body) };
  }

  const json = { 'content-type': ['application/json'] };
  const send = (method: string, url: string, object: object, as = 'you') =>
    read(method, url, { as, headers: json, body: JSON.stringify(object) });

  function runPod(name: string, ...containers: string[]) {
    const spec = { containers: containers.map((each) => ({ name: each, image: 'busybox' })) };
    send('POST', pods, { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });
  }

  it('deletes as the query says where nothing is sent along', () => {
    runPod('slow', 'a');
    test.advance(5);
    expect(read('DELETE', `${pods}/slow`).metadata.deletionGracePeriodSeconds).toBe(30);
    expect(ask('DELETE', `${pods}/slow?gracePeriodSeconds=0`).status).toBe(200);
    expect(ask('GET', `${pods}/slow`).status).toBe(404);
  });

  it('keeps the labels of a Deployment when its status brings others', () => {
    const notes = { labels: { a: 'new' }, annotations: { b: 'new' } };
    const body = JSON.stringify({ metadata: notes, status: { readyReplicas: 0 } });
    const patch = { headers: { 'content-type': ['application/merge-patch+json'] }, body };
    const template = {
      metadata: { labels: { a: 'old' } },
      spec: { containers: [{ name: 'a', image: 'busybox' }] },
    };
    const web = { metadata: { name: 'web', labels: { a: 'old' } } };
    const spec = { selector: { matchLabels: { a: 'old' } }, template };
    const notesOf = (resource: string) => {
      const url = `/apis/apps/v1/namespaces/default/${resource}`;
      send('POST', url, { ...web, spec });
      const { labels, annotations } = read('PATCH', `${url}/web/status`, patch).metadata;
      return { labels, annotations };
    };
    expect(notesOf('deployments')).toEqual({ ...notes, labels: { a: 'old' } });
    expect(notesOf('replicasets')).toEqual(notes);
  });

  it('takes the port of a Service for that of its Pods when a client sends none as 0', () => {
    const spec = { ports: [{ port: 80, targetPort: 0 }] };
    const made = send('POST', '/api/v1/namespaces/default/services', {
      metadata: { name: 'web' },
      spec,
    });
    expect(made.spec.ports).toEqual([{ port: 80, protocol: 'TCP', targetPort: 80 }]);
  });

  it('keeps its own Services and where they lead, also when everything is deleted', () => {
    const urls = ['default/services/kubernetes', 'kube-system/services/kube-dns'].map(
      (each) => `/api/v1/namespaces/${each}`,
    );
    const find = () =>
      urls
        .flatMap((each) => [each, each.replace('services', 'endpoints')])
        .map((url) => ask('GET', url).status);
    expect(find()).toEqual([200, 200, 200, 200]);
    for (const url of urls) expect(ask('DELETE', url).status).toBe(200);
    test.advance(11);
    expect(find()).toEqual([200, 200, 200, 200]);
  });

  it('tells people who look for the Pods of its own parts that there are none', () => {
    const own = '/api/v1/namespaces/kube-system/pods';
    expect(ask('GET', own).headers.warning).toContain('npx course cluster status');
    expect(ask('GET', pods).headers.warning).toBeUndefined();
  });

  it('has events in two groups, which look the same to people and have fields of different names', () => {
    const url = '/apis/events.k8s.io/v1/namespaces/default/events';
    const regarding = { kind: 'Pod', namespace: 'default', name: 'web' };
    const reporter = { reportingController: 'test', reportingInstance: 'one', action: 'Try' };
    const said = { type: 'Normal', reason: 'Test', note: 'It works.' };
    const eventTime = '2025-01-01T00:00:00.000000Z';
    const event = { metadata: { name: 'a' }, regarding, eventTime, ...reporter, ...said };
    expect(send('POST', url, event)).toMatchObject({ status: 201, regarding });
    const accept = ['application/json;as=Table;v=v1;g=meta.k8s.io'];
    for (const [place, field] of [
      [url, 'regarding.name'],
      ['/api/v1/namespaces/default/events', 'involvedObject.name'],
    ]) {
      const { rows } = read('GET', `${place}?fieldSelector=${field}=web`, { headers: { accept } });
      expect(rows[0].cells).toEqual(expect.arrayContaining(['pod/web', 'It works.']));
    }
    expect(ask('GET', `${url}?fieldSelector=involvedObject.name=web`).status).toBe(400);
  });

  it('prints lines for people who ask with curl, and the type comes first', () => {
    const url = '/api/v1/namespaces/default';
    const lines = '{\n  "kind": "Namespace",\n  "apiVersion": "v1",\n  "metadata": {\n';
    const curl = { headers: { 'user-agent': ['curl/8.5.0'] } };
    expect(ask('GET', url, curl).body).toMatch(lines);
    expect(ask('GET', `${url}?pretty=false`, curl).body).not.toMatch('\n ');
    expect(ask('GET', url).body).not.toMatch('\n ');
  });

  it('tells kubectl in the old way that it knows no more kinds than in the new one', () => {
    const accept = ['application/com.github.proto-openapi.spec.v2@v1.0+protobuf'];
    const { headers, body } = ask('GET', '/openapi/v2?timeout=32s', { headers: { accept } });
    // Go refuses a type with an @, and kubectl then says nothing of the kind that it was asked for.
    expect(headers['content-type']).toMatch(/^[\w/.+-]+$/);
    expect(body).toBe('\n\u{3}2.0');
    expect(read('GET', '/openapi/v2')).toMatchObject({ swagger: '2.0' });
  });

  it('warns of objects on which nothing acts, and of no others', () => {
    const warningOf = (path: string, kind: string, spec?: object, group = '') => {
      const apiVersion = `${group && `${group}/`}v1`;
      const object = { kind, apiVersion, metadata: { name: 'a' }, spec };
      const url = `/api${group && 's'}/${apiVersion}/namespaces/default/${path}`;
      return ask('POST', url, { headers: json, body: JSON.stringify(object) }).headers.warning;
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

  describe('lets in', () => {
    it('nobody with a wrong token, not even as a component', () => {
      for (const as of ['nonsense', 'scheduler', 'node-1'])
        expect(read('GET', pods, { as })).toMatchObject({ code: 401, message: 'Unauthorized' });
    });

    it('people with a role, as far as it goes: view sees logs, edit enters and scales, admin gives roles', () => {
      runPod('web', 'a');
      const can = (role: string, verb: string, path: string) => {
        const [group = '', resource = '', subresource = ''] = path.split('/');
        const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role };
        const subjects = [{ kind: 'User', name: role, apiGroup: roleRef.apiGroup }];
        test.you.create('rolebindings', { metadata: { generateName: 'to-' }, roleRef, subjects });
        test.advance(1);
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

    it('nobody to resize a Pod, and says what to do', () => {
      expect(read('GET', `${pods}/web/resize`).message).toContain('Kubernetes 1.33 or later');
    });

    it('somebody without a token only where everybody may look', () => {
      expect(ask('GET', '/healthz', { as: '' }).body).toBe('ok');
      expect(read('GET', pods, { as: '' }).message).toBe(
        'pods is forbidden: User "system:anonymous" cannot list resource "pods" in API group "" in the namespace "default"',
      );
      expect(read('GET', '/apis', { as: '' }).message).toBe(
        'forbidden: User "system:anonymous" cannot get path "/apis"',
      );
    });

    it('somebody with a certificate, under the names in it', () => {
      test.clock.advance(60 * 24 * 3600 * 1000);
      const reviews = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
      const { status } = read('POST', reviews, { as: '', clientCertificate: ann });
      expect(status.userInfo).toMatchObject({
        username: 'ann',
        groups: ['dev', 'ops', 'system:authenticated'],
      });
    });

    it('a ServiceAccount with the token that it was given, until the account is gone', () => {
      const account = '/api/v1/namespaces/default/serviceaccounts/default';
      const { status } = send('POST', `${account}/token`, { spec: {} });
      const review = () =>
        send('POST', '/apis/authentication.k8s.io/v1/tokenreviews', {
          spec: { token: status.token },
        });
      expect(review().status.user.username).toBe('system:serviceaccount:default:default');
      expect(read('GET', pods, { as: status.token }).message).toContain(
        'User "system:serviceaccount:default:default" cannot list',
      );
      ask('DELETE', account);
      expect(review().status).toEqual({ user: {}, error: 'invalid bearer token' });
      expect(read('GET', pods, { as: status.token }).code).toBe(401);
    });

    it('somebody as another only if they may act so', () => {
      const asGuest = { 'impersonate-user': ['guest'] };
      expect(read('GET', pods, { headers: asGuest }).message).toContain('User "guest" cannot list');
      const asYou = { 'impersonate-user': ['you'] };
      expect(read('GET', pods, { as: 'guest', headers: asYou }).message).toContain(
        'users "you" is forbidden',
      );
    });
  });

  describe('says what is wrong', () => {
    it('with a resource that does not exist, and which there are', () => {
      const { code, message } = read('GET', '/apis/policy/v1/podsecuritypolicies');
      expect(code).toBe(404);
      expect(message).toBe(
        'the server could not find the requested resource: there is no policy/v1 podsecuritypolicies. Available resources: policy/v1 poddisruptionbudgets',
      );
    });

    it.each([
      ['GET', pods, { accept: ['application/yaml'] }, 406, 'only the following media types'],
      ['GET', `${pods}?limit=many`, {}, 400, 'limit'],
      ['GET', `${pods}?labelSelector=a%3D%3Db%3D`, {}, 400, 'unable to parse requirement'],
      ['POST', `${pods}?dryRun=Some`, {}, 422, 'dryRun: Unsupported value: ["Some"]'],
      ['PATCH', `${pods}/one`, { 'content-type': ['text/plain'] }, 415, 'merge-patch+json'],
      ['DELETE', '/api/v1/namespaces', {}, 405, 'does not allow this method'],
      ['GET', `${pods}/one/nonsense`, {}, 404, 'could not find'],
    ])('%s %s with %o is a %i', (method, url, headers, code, text) => {
      const answer = read(method, url, { headers });
      expect(answer).toMatchObject({ kind: 'Status', code });
      expect(answer.message).toContain(text);
    });

    it('with a short name in a URL, or with another group, and which path is meant', () => {
      expect(read('GET', '/api/v1/namespaces/shop/po/web/log').message).toContain(
        'there is no v1 po. Did you mean /api/v1/namespaces/shop/pods/web/log?',
      );
      expect(read('GET', '/apis/extensions/v1beta1/deployments').message).toContain(
        'there is no extensions/v1beta1 deployments. Did you mean /apis/apps/v1/deployments?',
      );
    });

    it('with a part that fails, as a 500, and tells its owner', () => {
      const { clock, access, requests, catalog, guards, merges, newUid } = test.cluster.apiserver;
      const admit = () => {
        throw new TypeError('a mistake');
      };
      const given = { clock, access, requests, catalog, guards, merges, newUid };
      const broken = {
        ...given,
        admit,
        checkSelection: () => {},
        admission: test.cluster.apiserver.admission,
        takeWarnings: () => [],
      };
      front = new ApiFront(broken, { note: (dealing) => dealings.push(dealing) });
      expect(read('GET', pods)).toMatchObject({ code: 500, reason: 'InternalError' });
      expect(dealings[0]).toMatchObject({ status: 500, fault: new TypeError('a mistake') });
    });
  });

  describe('lets no client wait when requests are misread', () => {
    const right = parts['apiserver/request-info'];
    const { parseRequestInfo } = right;
    const always = (verb: string) => (method: string, url: string) => ({
      ...parseRequestInfo(method, url),
      verb,
    });

    it.each<[string, string, Partial<typeof right>, string]>([
      ['GET', pods, { parseRequestInfo: always('watch') }, 'the verb "watch", which can\'t be'],
      ['DELETE', `${pods}/one`, { parseRequestInfo: always('get') }, 'the verb "get", which'],
      ['GET', `${pods}?limit=1`, { parseRequestInfo: always('get') }, 'the verb "get", which'],
      ['GET', pods, { parseRequestInfo: () => undefined as never }, 'undefined'],
      ['GET', pods, { findRow: () => ({}) as never }, 'undefined'],
    ])('%s %s', (method, url, wrong, text) => {
      const requests = { ...right, ...wrong };
      const misread = new TestCluster({ ...parts, 'apiserver/request-info': requests }, testAccess);
      front = new ApiFront(misread.cluster.apiserver, { note: (each) => dealings.push(each) });
      const answer = ask(method, url);
      expect([answer.status, answer.stream]).toEqual([500, undefined]);
      expect(answer.body).toContain(JSON.stringify(text).slice(1, -1));
      expect(dealings[0]).toMatchObject({ status: 500, fault: expect.any(Error) });
    });
  });

  describe('hands out', () => {
    it('a long list in pages', () => {
      for (const name of ['one', 'three', 'two']) runPod(name, 'main');
      const first = read('GET', `${pods}?limit=2`);
      const rest = read('GET', `${pods}?continue=${encodeURIComponent(first.metadata.continue)}`);
      const names = (list: { items: Stored[] }) => list.items.map(({ metadata }) => metadata.name);
      expect([first, rest].map(names)).toEqual([['one', 'three'], ['two']]);
    });

    it('what happens, a line each, for as long as the client wants', () => {
      const { metadata } = read('GET', pods);
      const query = `watch=true&timeoutSeconds=5&resourceVersion=${metadata.resourceVersion}`;
      const { stream, status } = ask('GET', `${pods}?${query}&fieldSelector=metadata.name%3Done`);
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
      test.clock.advance(5000);
      expect(stream?.ended()).toBe(true);
    });

    it('an error in a watch whose revision is forgotten', () => {
      runPod('one', 'main');
      test.cluster.etcd.compact(Number(read('GET', pods).metadata.resourceVersion));
      const { stream } = ask('GET', `${pods}?watch=true&resourceVersion=1`);
      expect(JSON.parse(stream!.read())).toMatchObject({ type: 'ERROR', object: { code: 410 } });
      expect(stream?.ended()).toBe(true);
    });

    it('metadata alone, if that is enough', () => {
      runPod('one', 'main');
      const accept = ['application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1'];
      const { status: _, ...object } = read('GET', `${pods}/one`, { headers: { accept } });
      expect(Object.keys(object)).toEqual(['kind', 'apiVersion', 'metadata']);
    });
  });

  describe('leads to a container', () => {
    beforeEach(() => {
      runPod('one', 'main', 'side');
      test.advance(5);
    });

    it('for its log', () => {
      const { connect } = ask('GET', `${pods}/one/log?container=side&follow=true&tailLines=3`);
      expect(connect).toMatchObject({
        to: 'log',
        follow: true,
        tailLines: 3,
        previous: false,
        at: { node: 'node-1', namespace: 'default', pod: 'one', container: 'side' },
      });
    });

    it('for a command', () => {
      const { connect } = ask(
        'GET',
        `${pods}/one/exec?container=main&command=ls&command=-l&stdout=1`,
      );
      expect(connect).toMatchObject({
        to: 'exec',
        command: ['ls', '-l'],
        stdout: true,
        tty: false,
      });
    });

    it('only when it is clear which one', () => {
      expect(read('GET', `${pods}/one/log`).message).toBe(
        'a container name must be specified for pod one, choose one of: [main side]',
      );
      expect(read('GET', `${pods}/one/log?container=x`).message).toBe(
        'container x is not valid for pod one',
      );
    });

    it('only those who may', () => {
      expect(read('POST', `${pods}/one/exec?command=ls`, { as: 'guest' }).message).toContain(
        'cannot create resource "pods/exec"',
      );
    });
  });

  it('lets no more Pods go than their budget allows', () => {
    test.deploy('web', 2);
    test.advance(15);
    const spec = { minAvailable: 1, selector: { matchLabels: { app: 'web' } } };
    const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
    send('POST', budgets, {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'web' },
      spec,
    });
    const evict = ({ metadata: { name } }: (typeof test.pods)[number]) =>
      send('POST', `${pods}/${name}/eviction`, {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name },
      });
    const [first, second] = test.pods.map(evict);
    expect([first.code, second.code]).toEqual([201, 429]);
    expect(second.details.causes[0].message).toBe(
      'The disruption budget web needs 1 healthy pods and has 1 currently',
    );
  });

  it('changes nothing in a dry run, not even a version', () => {
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } };
    const maps = '/api/v1/namespaces/default/configmaps';
    const { metadata } = send('POST', `${maps}?dryRun=All`, object);
    expect([metadata.name, metadata.resourceVersion]).toEqual(['a', undefined]);
    expect(read('GET', `${maps}/a`).code).toBe(404);
    const { resourceVersion } = send('POST', maps, object).metadata;
    send('POST', maps, { ...object, metadata: { name: 'b' } });
    const changed = send('PUT', `${maps}/a?dryRun=All`, { ...object, data: { x: '1' } });
    expect(changed).toMatchObject({ data: { x: '1' }, metadata: { resourceVersion } });
  });
});
