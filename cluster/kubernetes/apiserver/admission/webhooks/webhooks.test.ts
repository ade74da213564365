import { apiResources, base64 } from 'course/kit';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { testAccess } from '../../../../client/fake-access.ts';
import { loadReferences } from '../../../../client/load-references.ts';
import { ApiFront } from '../../../http/api-front.ts';
import type { WebAnswer } from '../../../http/web-request.ts';
import type { ClusterParts } from '../../../parts.ts';
import { TestCluster } from '../../../testing/test-cluster.ts';
import type { ExternalCall, ExternalResponse } from '../external-calls.ts';

let parts: ClusterParts;
let test: TestCluster;
let front: ApiFront;
/** What webhooks were asked: `/path OPERATION name`. */
let asked: string[];
/** What they answer, by their path. */
let answers: Record<string, object>;

beforeAll(async () => {
  parts = await loadReferences();
});

beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  front = new ApiFront(test.cluster.apiserver);
  asked = [];
  answers = {};
  test.pass(1);
});

const maps = '/api/v1/namespaces/default/configmaps';

describe('a webhook', () => {
  it('changes an object, and another one refuses it', () => {
    configure('mutatingwebhookconfigurations', 'add');
    configure('validatingwebhookconfigurations', 'check');
    const operations = [{ op: 'add', path: '/data', value: { by: 'hook' } }];
    answers['/add'] = { patchType: 'JSONPatch', patch: base64(JSON.stringify(operations)) };
    answers['/check'] = { warnings: ['be careful'] };
    const made = send('POST', maps, { metadata: { name: 'one' } });
    expect(JSON.parse(made.body)).toMatchObject({ data: { by: 'hook' } });
    expect(made.headers.warning).toBe('299 - "be careful"');
    answers['/add'] = {};
    answers['/check'] = { allowed: false, status: { code: 403, message: 'not today' } };
    expect(JSON.parse(send('DELETE', `${maps}/one`).body)).toMatchObject({
      code: 403,
      message: 'admission webhook "check.example.com" denied the request: not today',
    });
    expect(asked).toEqual([
      '/add CREATE one',
      '/check CREATE one',
      '/add DELETE one',
      '/check DELETE one',
    ]);
    expect(test.you.get('configmaps', 'default', 'one').data).toEqual({ by: 'hook' });
  });

  it('lets others go on while it thinks', () => {
    configure('validatingwebhookconfigurations', 'check');
    const slow = start('POST', maps, { metadata: { name: 'slow' } });
    expect(slow.pendingCalls[0]?.url).toBe('https://localhost/check');
    expect(test.you.list('configmaps').items.map(({ metadata }) => metadata.name)).not.toContain(
      'slow',
    );
    send('POST', '/api/v1/namespaces/default/secrets', { metadata: { name: 'quick' } });
    expect(test.you.get('secrets', 'default', 'quick').metadata.name).toBe('quick');
    expect(send('POST', maps, { metadata: { name: 'slow' } }).status).toBe(201);
  });

  it('that validates is asked together with the others, about the object that is stored', () => {
    configure('validatingwebhookconfigurations', 'first');
    configure('validatingwebhookconfigurations', 'second');
    const object = { metadata: { generateName: 'one-' } };
    const { pendingCalls } = start('POST', maps, object);
    expect(pendingCalls.map(({ url }) => url)).toEqual([
      'https://localhost/first',
      'https://localhost/second',
    ]);
    test.pass(2);
    const { name, uid, creationTimestamp } = JSON.parse(pendingCalls[0]!.body).request.object
      .metadata;
    const { body } = start('POST', maps, object, pendingCalls.map(answer)).result;
    expect(JSON.parse(body).metadata).toMatchObject({ name, uid, creationTimestamp });
  });

  it('for bindings and statuses lets Pods start, although times differ with each try', () => {
    configure('validatingwebhookconfigurations', 'all', 'pods/*');
    test.deploy('web', 1);
    for (let second = 0; second < 30; second++) {
      test.pass(1);
      const { calls } = test.cluster.apiserver;
      for (const call of calls.takeQueuedCalls()) calls.cacheResponse(answer(call));
    }
    expect(test.pods.map(({ status }) => status?.phase)).toEqual(['Running']);
    expect(asked.join()).toMatch(/CREATE web-.*CREATE binding web-.*UPDATE status web-/);
  });

  it('that is silent refuses, unless its silence means nothing', () => {
    configure('validatingwebhookconfigurations', 'down');
    answers['/down'] = { failed: 'connect: connection refused' };
    expect(JSON.parse(send('POST', maps, { metadata: { name: 'one' } }).body).message).toBe(
      'Internal error occurred: failed calling webhook "down.example.com": connect: connection refused',
    );
    const { items } = test.you.list('validatingwebhookconfigurations');
    const webhooks = items[0]!.webhooks!.map((each) => ({ ...each, failurePolicy: 'Ignore' }));
    test.you.update('validatingwebhookconfigurations', { ...items[0]!, webhooks });
    test.pass(1);
    expect(send('POST', maps, { metadata: { name: 'one' } }).status).toBe(201);
  });

  it('is asked for components as well, which try again until it has answered', () => {
    configure('mutatingwebhookconfigurations', 'label', 'pods');
    const operations = [{ op: 'add', path: '/metadata/labels/hooked', value: 'yes' }];
    answers['/label'] = { patchType: 'JSONPatch', patch: base64(JSON.stringify(operations)) };
    test.deploy('web', 2);
    for (let second = 0; second < 10; second++) {
      test.pass(1);
      const { calls } = test.cluster.apiserver;
      for (const call of calls.takeQueuedCalls()) calls.cacheResponse(answer(call));
    }
    expect(test.pods.map(({ metadata }) => metadata.labels?.hooked)).toEqual(['yes', 'yes']);
    const reasons = test.you.list('events').items.map(({ reason }) => reason);
    expect(reasons, 'Nobody is told of a moment that passes').not.toContain('FailedCreate');
  });
});

function configure(resource: keyof typeof apiResources, name: string, of = 'configmaps'): void {
  const rule = { operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: [of] };
  test.you.create(resource, {
    kind: apiResources[resource].kind,
    metadata: { name },
    webhooks: [
      {
        name: `${name}.example.com`,
        clientConfig: { url: `https://localhost/${name}` },
        rules: [rule],
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
      },
    ],
  } as never);
  test.pass(1);
}

function start(method: string, url: string, object?: object, heard: ExternalResponse[] = []) {
  const headers = { authorization: ['Bearer you'], 'content-type': ['application/json'] };
  const body = object ? JSON.stringify(object) : '';
  const { calls } = test.cluster.apiserver;
  return calls.runRequest(heard, () => front.answer({ method, url, headers, body }));
}

/** As the daemon does it: asks the webhook, and sends the request again. */
function send(method: string, url: string, object?: object): WebAnswer {
  const heard: ExternalResponse[] = [];
  for (;;) {
    const { result: given, pendingCalls } = start(method, url, object, heard);
    if (pendingCalls.length === 0) return given;
    heard.push(...pendingCalls.map(answer));
  }
}

function answer({ key, uid, identity, url, body }: ExternalCall): ExternalResponse {
  const { request, ...type } = JSON.parse(body);
  const { pathname } = new URL(url);
  asked.push(
    [pathname, request.operation, request.subResource ?? [], request.name].flat().join(' '),
  );
  const response = answers[pathname] ?? {};
  if ('failed' in response) return { key, uid, failed: String(response.failed) };
  return {
    key,
    uid,
    identity,
    body: JSON.stringify({ ...type, response: { uid, allowed: true, ...response } }),
  };
}
