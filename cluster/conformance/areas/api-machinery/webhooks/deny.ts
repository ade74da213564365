import { isReady } from '../../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod } from '../../../pods.ts';
import { withSecondNamespace } from '../../../second-namespace.ts';
import { anything, define, describeDefinition } from '../definitions.ts';
import { configure, type Hook } from './configure.ts';
import { startHookServer } from './hook-server.ts';

const prefix = 'AdmissionWebhook [Privileged:ClusterAdmin]';
const suspect = 'apiserver/admission';
const pause = 'registry.k8s.io/pause:3.10';
const marked = (value: string) => ({ 'webhook-e2e-test': value });

/** A refusal can take a moment: the apiserver first has to see the configuration. */
async function awaitRefusal(
  cluster: ConformanceClient,
  [method, url, body]: readonly [method: string, url: string, body?: object],
  text: string,
): Promise<void> {
  await cluster.eventually(async () => {
    const answer = await cluster.send(method, url, body && { body });
    return String(answer.body.message ?? '').includes(text) || answer.text;
  }, true);
}

/** Upstream: test/e2e/apimachinery/webhook.go. Those that refuse. */
export const denyingChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} should be able to deny pod and configmap creation`,
    suspect,
    async look(cluster) {
      const { clientConfig } = await startHookServer(cluster, 'webhook');
      const { namespace } = cluster;
      const skipped = `${namespace}-skipped`;
      const namespaceSelector = {
        matchExpressions: [
          { key: 'kubernetes.io/metadata.name', operator: 'In', values: [namespace, skipped] },
          { key: 'skip-webhook-admission', operator: 'NotIn', values: ['yes'] },
        ],
      };
      const silent = { service: { namespace, name: 'nobody' } };
      await configure(cluster, 'validatingwebhookconfigurations', [
        { clientConfig: clientConfig('/pods'), resources: ['pods'], timeoutSeconds: 2 },
        {
          clientConfig: clientConfig('/configmaps'),
          resources: ['configmaps'],
          operations: ['CREATE', 'UPDATE'],
          namespaceSelector,
        },
        { clientConfig: silent, resources: ['configmaps'], failurePolicy: 'Ignore' },
      ]);
      const pod = (name: string, label: string) => ({
        ...makePod(name, { name: label, image: pause }),
        metadata: { name, labels: marked(label) },
      });
      const pods = cluster.url('pods');
      const unwanted = pod('disallowed-pod', 'webhook-disallow');
      await awaitRefusal(
        cluster,
        ['POST', pods, unwanted],
        'the pod contains unwanted container name',
      );
      await awaitRefusal(cluster, ['POST', pods, unwanted], 'the pod contains unwanted label');
      const hanging = await cluster.send('POST', pods, {
        body: pod('hanging-pod', 'wait-forever'),
      });
      cluster.expect(/webhook.*deadline/.test(hanging.body.message), true);
      cluster.expect((await cluster.send('GET', `${pods}/hanging-pod`)).status, 404);

      const maps = cluster.url('configmaps');
      const refusal = 'the configmap contains unwanted key and value';
      const wrong = { metadata: { name: 'disallowed' }, data: marked('webhook-disallow') };
      await awaitRefusal(cluster, ['POST', maps, wrong], refusal);
      const right = await cluster.create('configmaps', {
        metadata: { name: 'allowed' },
        data: { admit: 'this' },
      });
      const url = `${maps}/allowed`;
      await awaitRefusal(cluster, ['PUT', url, { ...right, data: wrong.data }], refusal);
      await awaitRefusal(cluster, ['PATCH', url, { data: wrong.data }], refusal);

      const namespaces = '/api/v1/namespaces';
      cluster.deferDelete(`${namespaces}/${skipped}`);
      const labels = { 'skip-webhook-admission': 'yes' };
      await cluster.request('POST', namespaces, { metadata: { name: skipped, labels } });
      await cluster.request('POST', `${namespaces}/${skipped}/configmaps`, wrong);
    },
  },
  {
    name: `${prefix} should be able to deny attaching pod`,
    suspect,
    async look(cluster) {
      const { clientConfig } = await startHookServer(cluster, 'webhook');
      await configure(cluster, 'validatingwebhookconfigurations', [
        {
          clientConfig: clientConfig('/pods/attach'),
          resources: ['pods/attach'],
          operations: ['CONNECT'],
        },
      ]);
      const name = 'to-be-attached-pod';
      await cluster.create('pods', makePod(name, { name: 'container1', image: pause }));
      const url = cluster.url('pods', name);
      await cluster.eventually(async () => isReady(await cluster.get(url)), true);
      const attach = `${url}/attach?container=container1&stdin=true&stdout=true`;
      await awaitRefusal(cluster, ['POST', attach], `attaching to pod '${name}' is not allowed`);
    },
  },
  {
    name: `${prefix} should be able to deny custom resource creation, update and deletion`,
    suspect,
    async look(cluster) {
      const { clientConfig } = await startHookServer(cluster, 'webhook');
      const { at, make, group, plural } = await define(cluster, { versions: { v1: anything } });
      await configure(cluster, 'validatingwebhookconfigurations', [
        {
          clientConfig: clientConfig('/custom-resource'),
          apiGroups: [group],
          resources: [plural],
          operations: ['CREATE', 'UPDATE', 'DELETE'],
        },
      ]);
      const data = (value: string) => ({ data: marked(value) });
      const refusal = 'the custom resource contains unwanted data';
      const wrong = make('v1', 'one', data('webhook-disallow'));
      await awaitRefusal(cluster, ['POST', at('v1'), wrong], refusal);
      await cluster.request('POST', at('v1'), make('v1', 'two', data('webhook-nondeletable')));
      const url = at('v1', 'two');
      await awaitRefusal(cluster, ['PATCH', url, data('webhook-disallow')], refusal);
      await awaitRefusal(cluster, ['DELETE', url], 'the custom resource cannot be deleted because');
      await cluster.request('PATCH', url, data('webhook-allow'));
      await cluster.request('DELETE', url);
    },
  },
  {
    name: `${prefix} should deny crd creation`,
    suspect,
    async look(cluster) {
      const { clientConfig } = await startHookServer(cluster, 'webhook');
      const labels = { [cluster.namespace]: 'true', ...marked('webhook-disallow') };
      await configure(cluster, 'validatingwebhookconfigurations', [
        {
          clientConfig: clientConfig('/crd'),
          apiGroups: ['apiextensions.k8s.io'],
          resources: ['customresourcedefinitions'],
          namespaceSelector: {},
          objectSelector: { matchLabels: { [cluster.namespace]: 'true' } },
        },
      ]);
      const { url, definition } = describeDefinition(cluster, {
        versions: { v1: anything },
        labels,
      });
      cluster.deferDelete(url);
      const request = ['POST', url.replace(/\/[^/]*$/, ''), definition] as const;
      await awaitRefusal(cluster, request, 'the crd contains unwanted label');
    },
  },
  {
    name: `${prefix} should unconditionally reject operations on fail closed webhook`,
    suspect,
    async look(cluster) {
      const { namespace } = cluster;
      const values = [namespace, `${namespace}-second`];
      const key = 'kubernetes.io/metadata.name';
      const silent: Hook = {
        clientConfig: { service: { namespace, name: 'nobody' } },
        resources: ['configmaps'],
        failurePolicy: 'Fail',
        namespaceSelector: { matchExpressions: [{ key, operator: 'In', values }] },
      };
      await configure(cluster, 'validatingwebhookconfigurations', [silent]);
      const body = { metadata: { generateName: 'any-' } };
      const create = async (url: string) => (await cluster.send('POST', url, { body })).body.reason;
      await cluster.eventually(() => create(cluster.url('configmaps')), 'InternalError');
      await withSecondNamespace(cluster, async (name) => {
        const reason = await create(`/api/v1/namespaces/${name}/configmaps`);
        cluster.expect(reason, 'InternalError');
      });
    },
  },
  {
    name: `${prefix} should honor timeout`,
    suspect,
    async look(cluster) {
      const { clientConfig } = await startHookServer(cluster, 'webhook');
      const slow = (more: object): Hook => ({
        clientConfig: clientConfig('/always-allow-delay-5s'),
        resources: ['configmaps'],
        ...more,
      });
      const kind = 'validatingwebhookconfigurations';
      const maps = cluster.url('configmaps');
      const url = await configure(cluster, kind, [slow({ timeoutSeconds: 1 })]);
      const request = ['POST', maps, { metadata: { generateName: 'any-' } }] as const;
      await awaitRefusal(cluster, request, 'deadline exceeded');
      const change = async (fields: object) => {
        const { webhooks, ...configuration } = await cluster.get(url);
        const changed = [{ ...webhooks[0], ...fields }];
        return cluster.request('PUT', url, { ...configuration, webhooks: changed });
      };
      const create = async () => (await cluster.send('POST', maps, { body: request[2] })).status;
      await change({ failurePolicy: 'Ignore' });
      await cluster.eventually(create, 201);
      const { webhooks } = await change({ failurePolicy: 'Fail', timeoutSeconds: undefined });
      cluster.expect(webhooks[0].timeoutSeconds, 10);
      await cluster.eventually(async () => {
        const start = Date.now();
        return (await create()) === 201 && Date.now() - start > 4900;
      }, true);
    },
  },
];
