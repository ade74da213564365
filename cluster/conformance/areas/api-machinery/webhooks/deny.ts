import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod, pause, startPod } from '../../../pods.ts';
import { createSecondNamespace } from '../../../second-namespace.ts';
import { createCrd, makeCrd, permissiveSchema } from '../crds.ts';
import { registerWebhooks, type WebhookOptions } from './register-webhooks.ts';
import { startWebhookServer } from './webhook-server.ts';

const prefix = 'AdmissionWebhook [Privileged:ClusterAdmin]';
const suspect = 'apiserver/admission';
const testMarker = (value: string) => ({ 'webhook-e2e-test': value });

/**
 * Repeats a request until it's denied with this message, because the apiserver takes a moment to
 * see a new configuration.
 */
async function waitForDenial(
  cluster: ConformanceClient,
  [method, url, body]: readonly [method: string, url: string, body?: object],
  text: string,
): Promise<void> {
  await cluster.eventually(async () => {
    const response = await cluster.send(method, url, body && { body });
    return String(response.body.message ?? '').includes(text) || response.text;
  }, true);
}

/** Checks for webhooks that deny requests. Upstream: test/e2e/apimachinery/webhook.go. */
export const denyingWebhookChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} should be able to deny pod and configmap creation`,
    suspect,
    async run(cluster) {
      const { clientConfig } = await startWebhookServer(cluster, 'webhook');
      const { namespace } = cluster;
      const skipped = `${namespace}-skipped`;
      const namespaceSelector = {
        matchExpressions: [
          { key: 'kubernetes.io/metadata.name', operator: 'In', values: [namespace, skipped] },
          { key: 'skip-webhook-admission', operator: 'NotIn', values: ['yes'] },
        ],
      };
      const unreachable = { service: { namespace, name: 'nobody' } };
      await registerWebhooks(cluster, 'validatingwebhookconfigurations', [
        { clientConfig: clientConfig('/pods'), resources: ['pods'], timeoutSeconds: 2 },
        {
          clientConfig: clientConfig('/configmaps'),
          resources: ['configmaps'],
          operations: ['CREATE', 'UPDATE'],
          namespaceSelector,
        },
        { clientConfig: unreachable, resources: ['configmaps'], failurePolicy: 'Ignore' },
      ]);
      const makeLabeledPod = (name: string, label: string) => ({
        ...makePod(name, { name: label, image: pause }),
        metadata: { name, labels: testMarker(label) },
      });
      const podsUrl = cluster.url('pods');
      const unwanted = makeLabeledPod('disallowed-pod', 'webhook-disallow');
      await waitForDenial(
        cluster,
        ['POST', podsUrl, unwanted],
        'the pod contains unwanted container name',
      );
      await waitForDenial(cluster, ['POST', podsUrl, unwanted], 'the pod contains unwanted label');
      const hanging = await cluster.send('POST', podsUrl, {
        body: makeLabeledPod('hanging-pod', 'wait-forever'),
      });
      cluster.expect(/webhook.*deadline/.test(hanging.body.message), true);
      cluster.expect((await cluster.send('GET', `${podsUrl}/hanging-pod`)).status, 404);

      const configMapsUrl = cluster.url('configmaps');
      const denialMessage = 'the configmap contains unwanted key and value';
      const disallowed = { metadata: { name: 'disallowed' }, data: testMarker('webhook-disallow') };
      await waitForDenial(cluster, ['POST', configMapsUrl, disallowed], denialMessage);
      const allowed = await cluster.create('configmaps', {
        metadata: { name: 'allowed' },
        data: { admit: 'this' },
      });
      const url = `${configMapsUrl}/allowed`;
      await waitForDenial(
        cluster,
        ['PUT', url, { ...allowed, data: disallowed.data }],
        denialMessage,
      );
      await waitForDenial(cluster, ['PATCH', url, { data: disallowed.data }], denialMessage);

      const namespacesUrl = '/api/v1/namespaces';
      const labels = { 'skip-webhook-admission': 'yes' };
      await cluster.request('POST', namespacesUrl, { metadata: { name: skipped, labels } });
      await cluster.request('POST', `${namespacesUrl}/${skipped}/configmaps`, disallowed);
    },
  },
  {
    name: `${prefix} should be able to deny attaching pod`,
    suspect,
    async run(cluster) {
      const { clientConfig } = await startWebhookServer(cluster, 'webhook');
      await registerWebhooks(cluster, 'validatingwebhookconfigurations', [
        {
          clientConfig: clientConfig('/pods/attach'),
          resources: ['pods/attach'],
          operations: ['CONNECT'],
        },
      ]);
      const name = 'to-be-attached-pod';
      await startPod(cluster, makePod(name, { name: 'container1', image: pause }));
      const attach = `${cluster.url('pods', name)}/attach?container=container1&stdin=true&stdout=true`;
      await waitForDenial(cluster, ['POST', attach], `attaching to pod '${name}' is not allowed`);
    },
  },
  {
    name: `${prefix} should be able to deny custom resource creation, update and deletion`,
    suspect,
    async run(cluster) {
      const { clientConfig } = await startWebhookServer(cluster, 'webhook');
      const { objectUrl, makeObject, group, plural } = await createCrd(cluster, {
        versions: { v1: permissiveSchema },
      });
      await registerWebhooks(cluster, 'validatingwebhookconfigurations', [
        {
          clientConfig: clientConfig('/custom-resource'),
          apiGroups: [group],
          resources: [plural],
          operations: ['CREATE', 'UPDATE', 'DELETE'],
        },
      ]);
      const data = (value: string) => ({ data: testMarker(value) });
      const denialMessage = 'the custom resource contains unwanted data';
      const disallowed = makeObject('v1', 'one', data('webhook-disallow'));
      await waitForDenial(cluster, ['POST', objectUrl('v1'), disallowed], denialMessage);
      await cluster.request(
        'POST',
        objectUrl('v1'),
        makeObject('v1', 'two', data('webhook-nondeletable')),
      );
      const url = objectUrl('v1', 'two');
      await waitForDenial(cluster, ['PATCH', url, data('webhook-disallow')], denialMessage);
      await waitForDenial(
        cluster,
        ['DELETE', url],
        'the custom resource cannot be deleted because',
      );
      await cluster.request('PATCH', url, data('webhook-allow'));
      await cluster.request('DELETE', url);
    },
  },
  {
    name: `${prefix} should deny crd creation`,
    suspect,
    async run(cluster) {
      const { clientConfig } = await startWebhookServer(cluster, 'webhook');
      const labels = { [cluster.namespace]: 'true', ...testMarker('webhook-disallow') };
      await registerWebhooks(cluster, 'validatingwebhookconfigurations', [
        {
          clientConfig: clientConfig('/crd'),
          apiGroups: ['apiextensions.k8s.io'],
          resources: ['customresourcedefinitions'],
          namespaceSelector: {},
          objectSelector: { matchLabels: { [cluster.namespace]: 'true' } },
        },
      ]);
      const { url, definition } = makeCrd(cluster, {
        versions: { v1: permissiveSchema },
        labels,
      });
      const request = ['POST', url.replace(/\/[^/]*$/, ''), definition] as const;
      await waitForDenial(cluster, request, 'the crd contains unwanted label');
    },
  },
  {
    name: `${prefix} should unconditionally reject operations on fail closed webhook`,
    suspect,
    async run(cluster) {
      const { namespace } = cluster;
      const values = [namespace, `${namespace}-second`];
      const key = 'kubernetes.io/metadata.name';
      const unreachable: WebhookOptions = {
        clientConfig: { service: { namespace, name: 'nobody' } },
        resources: ['configmaps'],
        failurePolicy: 'Fail',
        namespaceSelector: { matchExpressions: [{ key, operator: 'In', values }] },
      };
      await registerWebhooks(cluster, 'validatingwebhookconfigurations', [unreachable]);
      const body = { metadata: { generateName: 'any-' } };
      const create = async (url: string) => (await cluster.send('POST', url, { body })).body.reason;
      await cluster.eventually(() => create(cluster.url('configmaps')), 'InternalError');
      const name = await createSecondNamespace(cluster);
      const reason = await create(`/api/v1/namespaces/${name}/configmaps`);
      cluster.expect(reason, 'InternalError');
    },
  },
  {
    name: `${prefix} should honor timeout`,
    suspect,
    async run(cluster) {
      const { clientConfig } = await startWebhookServer(cluster, 'webhook');
      const makeSlowWebhook = (overrides: object): WebhookOptions => ({
        clientConfig: clientConfig('/always-allow-delay-5s'),
        resources: ['configmaps'],
        ...overrides,
      });
      const kind = 'validatingwebhookconfigurations';
      const configMapsUrl = cluster.url('configmaps');
      const url = await registerWebhooks(cluster, kind, [makeSlowWebhook({ timeoutSeconds: 1 })]);
      const request = ['POST', configMapsUrl, { metadata: { generateName: 'any-' } }] as const;
      await waitForDenial(cluster, request, 'deadline exceeded');
      const updateWebhook = (fields: object) =>
        cluster.update(url, ({ webhooks }) => Object.assign(webhooks[0], fields));
      const create = async () =>
        (await cluster.send('POST', configMapsUrl, { body: request[2] })).status;
      await updateWebhook({ failurePolicy: 'Ignore' });
      await cluster.eventually(create, 201);
      const { webhooks } = await updateWebhook({
        failurePolicy: 'Fail',
        timeoutSeconds: undefined,
      });
      cluster.expect(webhooks[0].timeoutSeconds, 10);
      await cluster.eventually(async () => {
        const start = Date.now();
        return (await create()) === 201 && Date.now() - start > 4900;
      }, true);
    },
  },
];
