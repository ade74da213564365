import { apiResources, base64 } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../../client/load-references.ts';
import { testAccess } from '../../../../client/test-access.ts';
import { ApiFrontend } from '../../../http/api-frontend.ts';
import type { WebResponse } from '../../../http/web-request.ts';
import { TestCluster } from '../../../testing/test-cluster.ts';
import type { ExternalCall, ExternalResponse } from '../external-calls.ts';

const parts = await loadReferences();
let test: TestCluster;
let front: ApiFrontend;
/** The calls that webhooks received, as `/path OPERATION name`. */
let webhookCalls: string[];
/** Each webhook's response, by URL path. */
let webhookResponses: Record<string, object>;

beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  front = new ApiFrontend(test.cluster.apiserver);
  webhookCalls = [];
  webhookResponses = {};
  test.advance(1);
});

const configMapsUrl = '/api/v1/namespaces/default/configmaps';

describe('admission webhooks', () => {
  it('a mutating webhook patches an object, and a validating one denies its deletion', () => {
    registerWebhook('mutatingwebhookconfigurations', 'add');
    registerWebhook('validatingwebhookconfigurations', 'check');
    const operations = [{ op: 'add', path: '/data', value: { by: 'hook' } }];
    webhookResponses['/add'] = {
      patchType: 'JSONPatch',
      patch: base64(JSON.stringify(operations)),
    };
    webhookResponses['/check'] = { warnings: ['be careful'] };
    const created = send('POST', configMapsUrl, { metadata: { name: 'one' } });
    expect(JSON.parse(created.body)).toMatchObject({ data: { by: 'hook' } });
    expect(created.headers.warning).toBe('299 - "be careful"');
    webhookResponses['/add'] = {};
    webhookResponses['/check'] = { allowed: false, status: { code: 403, message: 'not today' } };
    expect(JSON.parse(send('DELETE', `${configMapsUrl}/one`).body)).toMatchObject({
      code: 403,
      message: 'admission webhook "check.example.com" denied the request: not today',
    });
    expect(webhookCalls).toEqual([
      '/add CREATE one',
      '/check CREATE one',
      '/add DELETE one',
      '/check DELETE one',
    ]);
    expect(test.you.get('configmaps', 'default', 'one').data).toEqual({ by: 'hook' });
  });

  it("a slow webhook doesn't block other requests", () => {
    registerWebhook('validatingwebhookconfigurations', 'check');
    const slow = attempt('POST', configMapsUrl, { metadata: { name: 'slow' } });
    expect(slow.pendingCalls[0]?.url).toBe('https://localhost/check');
    expect(test.you.list('configmaps').items.map(({ metadata }) => metadata.name)).not.toContain(
      'slow',
    );
    send('POST', '/api/v1/namespaces/default/secrets', { metadata: { name: 'quick' } });
    expect(test.you.get('secrets', 'default', 'quick').metadata.name).toBe('quick');
    expect(send('POST', configMapsUrl, { metadata: { name: 'slow' } }).status).toBe(201);
  });

  it('validating webhooks are called in parallel and see the object that gets stored', () => {
    registerWebhook('validatingwebhookconfigurations', 'first');
    registerWebhook('validatingwebhookconfigurations', 'second');
    const object = { metadata: { generateName: 'one-' } };
    const { pendingCalls } = attempt('POST', configMapsUrl, object);
    expect(pendingCalls.map(({ url }) => url)).toEqual([
      'https://localhost/first',
      'https://localhost/second',
    ]);
    test.advance(2);
    const { name, uid, creationTimestamp } = JSON.parse(pendingCalls[0]!.body).request.object
      .metadata;
    const { body } = attempt('POST', configMapsUrl, object, pendingCalls.map(respond)).result;
    expect(JSON.parse(body).metadata).toMatchObject({ name, uid, creationTimestamp });
  });

  it('Pods start despite a webhook on bindings and statuses, whose timestamps change on each retry', () => {
    registerWebhook('validatingwebhookconfigurations', 'all', 'pods/*');
    test.deploy('web', 1);
    for (let second = 0; second < 30; second++) {
      test.advance(1);
      const { calls } = test.cluster.apiserver;
      for (const call of calls.takeQueuedCalls()) calls.cacheResponse(respond(call));
    }
    expect(test.pods.map(({ status }) => status?.phase)).toEqual(['Running']);
    expect(webhookCalls.join()).toMatch(/CREATE web-.*CREATE binding web-.*UPDATE status web-/);
  });

  it('an unreachable webhook rejects the request unless its failurePolicy is Ignore', () => {
    registerWebhook('validatingwebhookconfigurations', 'down');
    webhookResponses['/down'] = { failed: 'connect: connection refused' };
    expect(
      JSON.parse(send('POST', configMapsUrl, { metadata: { name: 'one' } }).body).message,
    ).toBe(
      'Internal error occurred: failed calling webhook "down.example.com": connect: connection refused',
    );
    const { items } = test.you.list('validatingwebhookconfigurations');
    const webhooks = items[0]!.webhooks!.map((each) => ({ ...each, failurePolicy: 'Ignore' }));
    test.you.update('validatingwebhookconfigurations', { ...items[0]!, webhooks });
    test.advance(1);
    expect(send('POST', configMapsUrl, { metadata: { name: 'one' } }).status).toBe(201);
  });

  it('webhooks also apply to components, which retry until the response arrives', () => {
    registerWebhook('mutatingwebhookconfigurations', 'label', 'pods');
    const operations = [{ op: 'add', path: '/metadata/labels/hooked', value: 'yes' }];
    webhookResponses['/label'] = {
      patchType: 'JSONPatch',
      patch: base64(JSON.stringify(operations)),
    };
    test.deploy('web', 2);
    for (let second = 0; second < 10; second++) {
      test.advance(1);
      const { calls } = test.cluster.apiserver;
      for (const call of calls.takeQueuedCalls()) calls.cacheResponse(respond(call));
    }
    expect(test.pods.map(({ metadata }) => metadata.labels?.hooked)).toEqual(['yes', 'yes']);
    const reasons = test.you.list('events').items.map(({ reason }) => reason);
    expect(reasons, 'A pending webhook call must not produce an Event').not.toContain(
      'FailedCreate',
    );
  });

  it('a controller creates its Pods after a webhook recovers, however long its back-off is', () => {
    const run = (seconds: number) => {
      for (let second = 0; second < seconds; second++) {
        test.advance(1);
        const { calls } = test.cluster.apiserver;
        for (const call of calls.takeQueuedCalls()) calls.cacheResponse(respond(call));
      }
    };
    registerWebhook('validatingwebhookconfigurations', 'flaky', 'pods');
    webhookResponses['/flaky'] = { failed: 'connect: connection refused' };
    test.deploy('web', 1);
    run(30);
    expect(test.pods).toEqual([]);
    expect(test.you.list('replicasets').items[0]!.status?.conditions).toMatchObject([
      { type: 'ReplicaFailure', message: expect.stringContaining('connection refused') },
    ]);
    delete webhookResponses['/flaky'];
    run(120);
    expect(test.pods).toHaveLength(1);
  });
});

function registerWebhook(
  resource: keyof typeof apiResources,
  name: string,
  target = 'configmaps',
): void {
  const rule = { operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: [target] };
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
  test.advance(1);
}

function attempt(method: string, url: string, object?: object, responses: ExternalResponse[] = []) {
  const headers = { authorization: ['Bearer you'], 'content-type': ['application/json'] };
  const body = object ? JSON.stringify(object) : '';
  const { calls } = test.cluster.apiserver;
  return calls.runRequest(responses, () => front.handle({ method, url, headers, body }));
}

/**
 * Sends a request the way the daemon does: calls the pending webhooks, then replays the request.
 */
function send(method: string, url: string, object?: object): WebResponse {
  const responses: ExternalResponse[] = [];
  for (;;) {
    const { result: response, pendingCalls } = attempt(method, url, object, responses);
    if (pendingCalls.length === 0) return response;
    responses.push(...pendingCalls.map(respond));
  }
}

function respond({ key, uid, identity, url, body }: ExternalCall): ExternalResponse {
  const { request, ...type } = JSON.parse(body);
  const { pathname } = new URL(url);
  webhookCalls.push(
    [pathname, request.operation, request.subResource ?? [], request.name].flat().join(' '),
  );
  const response = webhookResponses[pathname] ?? {};
  if ('failed' in response) return { key, uid, failed: String(response.failed) };
  return {
    key,
    uid,
    identity,
    body: JSON.stringify({ ...type, response: { uid, allowed: true, ...response } }),
  };
}
